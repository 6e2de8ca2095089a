"""What ``{% table %}`` adds to the plain cells of a template."""

from django.template import engines


def drawn(template, **context):
    return "".join(line.strip() for line in engines["django"].from_string(template).render(context).splitlines())


def test_each_cell_has_its_role_and_the_class_and_name_of_its_column():
    table = """{% table "tbl tbl--money" id="sums" %}
      <caption>In rials</caption>
      <thead><tr><th class="long">Institution</th><th class="n">Paid <small>now</small></th><th>Note</th></tr></thead>
      <tbody>{% for name in names %}<tr><th>{{ name }}</th><td>{{ 7 }}</td><td class="d">–</td></tr>{% endfor %}</tbody>
      <tfoot><tr><th>Sum</th><td colspan="2">7</td></tr></tfoot>
    {% endtable %}"""

    assert drawn(table, names=["Fund <a>"]) == (
        '<table class="tbl tbl--money" role="table" id="sums"><caption>In rials</caption>'
        '<thead role="rowgroup"><tr role="row"><th scope="col" role="columnheader" class="long">Institution</th>'
        '<th scope="col" role="columnheader" class="n">Paid <small>now</small></th>'
        '<th scope="col" role="columnheader">Note</th></tr></thead>'
        '<tbody role="rowgroup"><tr role="row"><th scope="row" role="rowheader" class="long">Fund &lt;a&gt;</th>'
        '<td role="cell" class="n" data-label="Paid">7</td>'
        '<td role="cell" data-label="Note" class="d">–</td></tr></tbody>'
        '<tfoot role="rowgroup"><tr role="row"><th scope="row" role="rowheader" class="long">Sum</th>'
        '<td role="cell" class="n" colspan="2">7</td></tr></tfoot></table>'
    )


def test_a_name_stays_in_its_attribute_and_a_table_in_a_cell_stays_as_it_is():
    inner = "<table><tr><td>1</td><td>2</td></tr></table>"
    table = "{% table %}<thead><tr><th>{{ name }}</th><th><b>B</b></th></tr></thead>"
    table += f"<tr><td>{inner}</td><td>3</td><td>4</td></tr>{{% endtable %}}"

    assert drawn(table, name='A " onclick="').partition("</thead>")[2] == (
        f'<tr role="row"><td role="cell" data-label="A &quot; onclick=&quot;">{inner}</td>'
        '<td role="cell" data-label="B">3</td><td role="cell">4</td></tr></table>'
    )


def test_a_part_holds_what_stands_inside_and_sees_nothing_else_of_the_page():
    part = """{% section "money" _("Money") note=text %}<p>{{ text }}</p>{% endsection %}"""

    assert drawn(part, text="1 < 2", sample=True, url="/x/", link="more") == (
        '<section class="sec" id="money" aria-labelledby="h-money"><div class="sec__head">'
        '<h2 id="h-money">منابع مالی</h2></div><p class="sec__note">1 &lt; 2</p><p>1 &lt; 2</p></section>'
    )
