"""Import paths of earlier releases keep working, with a warning; our own code uses none of them."""

import importlib
import re
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest
from django.apps import AppConfig, apps
from gunicorn.config import Config
from gunicorn.workers.gthread import ThreadWorker
from gunicorn.workers.sync import SyncWorker

from compat.aliases import OLD_MODULES
from compat.moved import ATTRIBUTES, MODULES, NAMES
from core import modules
from core.db import timeouts
from filing.withholding.registry import contents
from market.notifications import released
from members.models import Firm
from persian import amounts
from post import kinds
from tests.members import build_firms
from tests.test_architecture import code_of, python_files

ROOT = Path(__file__).resolve().parent.parent


def public_names(module):
    own = [name for name, value in vars(module).items() if getattr(value, "__module__", "") == module.__name__]
    return [name for name in own if not name.startswith("__")]  # Python 3.14 adds __annotate__


def test_every_moved_module_gives_the_same_objects_with_a_warning():
    compared = 0
    for old, new in MODULES.items():
        alias, module = importlib.import_module(old), importlib.import_module(new)
        for name in (name for name in public_names(module) if f"{old}.{name}" not in NAMES):
            with pytest.warns(DeprecationWarning, match=re.escape(f"{old}.{name} has moved to")):
                assert getattr(alias, name) is getattr(module, name)
            compared += 1

    assert compared > len(MODULES)


@pytest.mark.parametrize(("old", "new"), (NAMES | ATTRIBUTES).items())
def test_a_name_that_left_its_module_is_found(old, new):
    (old_module, _, old_name), (new_module, _, new_name) = old.rpartition("."), new.rpartition(".")

    with pytest.warns(DeprecationWarning, match=re.escape(new)):
        value = getattr(importlib.import_module(old_module), old_name)

    assert value is getattr(importlib.import_module(new_module), new_name)


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_importing_a_submodule_does_not_hide_the_function_of_the_same_name():
    module = importlib.import_module("council.subjects.display")

    assert importlib.import_module("council.subjects").display is module.display


def test_a_star_import_includes_the_names_that_left_a_module():
    assert {"amount_on", "check_reduction"} <= set(importlib.import_module("actionplans.services.reductions").__all__)


def test_shared_forms_and_admin_classes_can_be_imported_before_autodiscovery(tmp_path):
    """As another app's admin does, if it comes first in INSTALLED_APPS."""
    (tmp_path / "early").mkdir()
    (tmp_path / "early/admin.py").write_text(
        "import actionplans.forms.scan_form\nfrom accounts.replaced_forms import ReplacedFormAdmin\nprint('imported')"
    )
    program = (
        "import django; from django.conf import settings; settings.INSTALLED_APPS.insert(0, 'early'); django.setup()"
    )
    environment = {"PYTHONPATH": str(tmp_path), "DJANGO_SETTINGS_MODULE": "cluster_portal.settings"}
    environment |= {"ENV_FILE": "/dev/null", "DEBUG": "1", "DATABASE_URL": "sqlite:///:memory:"}

    assert subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, env=environment) == b"imported\n"


def test_no_alias_hides_a_real_module():
    paths = [ROOT.joinpath(*name.split(".")) for name in OLD_MODULES]

    assert paths
    assert [path for path in paths if path.with_suffix(".py").exists() or (path / "__init__.py").exists()] == []


def test_each_package_that_lost_a_module_installs_the_aliases():
    packages = {name.partition(".")[0] for name in OLD_MODULES}

    assert packages
    assert {name for name in packages if not hasattr(importlib.import_module(name), "compat")} == set()


@pytest.mark.parametrize(
    ("discover", "old", "new"),
    [
        (modules.registered, "modules", "hooks.modules"),
        (contents, "public_content", "hooks.public_content"),
        (kinds.discover, "message_kinds", "notifications.message_kinds"),
    ],
)
def test_an_apps_declarations_are_discovered_in_the_old_and_the_new_place(discover, old, new, tmp_path, monkeypatch):
    app = f"app_with_{old}"
    for name in (old, new):
        path = tmp_path.joinpath(app, *name.split(".")).with_suffix(".py")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(apps.app_configs, app, AppConfig.create(app))

    discover.__wrapped__()

    assert {f"{app}.{old}", f"{app}.{new}"} <= sys.modules.keys()


def test_old_paths_work_in_every_form_of_import_before_django_is_configured():
    program = (
        "from filing.places import *; from filing.backups import sealed; import cluster_portal.version as v;"
        "print(data_folder.__module__, sealed.key_for.__module__, v.portal_version.__module__)"
    )
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, check=True)

    assert done.stdout.split() == ["core.paths", "ops.backups.encryption", "core.version"]
    assert "DeprecationWarning: filing.backups.sealed.key_for has moved" in done.stderr


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_patching_an_old_path_patches_the_new_module():
    name = public_names(timeouts)[0]
    before = getattr(timeouts, name)

    with mock.patch(f"post.patience.{name}", "patched"):
        assert getattr(timeouts, name) == "patched"

    assert getattr(timeouts, name) is before

    with pytest.MonkeyPatch.context() as patch:
        for value in ("patched", "again"):
            patch.setattr(f"post.patience.{name}", value)
            assert getattr(timeouts, name) == value

    assert getattr(timeouts, name) is before


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize(("threads", "worker"), [(1, SyncWorker), (8, ThreadWorker)])
def test_a_gunicorn_configuration_of_an_earlier_release_loads(threads, worker):
    config = Config()
    config.set("worker_class", "cluster_portal.web_worker.KeptSyncWorker")
    config.set("logger_class", "cluster_portal.web_logs.WebLogger")
    config.set("threads", threads)

    assert (config.worker_class, config.logger_class.__module__) == (worker, "ops.gunicorn_logs")


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_prepared_is_a_plain_call_that_returns_a_list():
    rows = [1]
    read = importlib.import_module("persian.questions").prepared(lambda extra: iter([*rows, extra]))

    assert read(2) == [1, 2]
    rows.clear()
    assert read(2) == [2]


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_copied_entry_point_can_still_call_the_removed_patches():
    call = importlib.import_module("cluster_portal.call_stack").call_with_room

    assert call(int, "ff", base=16) == 255
    assert call(importlib.import_module("opendata.ninja_alone").load_ninja) is None


def test_an_unknown_name_is_still_an_error():
    with pytest.raises(AttributeError):
        importlib.import_module("post.clock").no_such_name  # noqa: B018


def test_our_own_code_imports_only_the_new_paths():
    found = [
        f"{path.relative_to(ROOT)}:{number}"
        for path in python_files()
        for number, (module, *names) in code_of(path).imports
        if OLD_MODULES & {module, *(f"{module}.{name}".lstrip(".") for name in names)}
    ]

    assert found == []


def test_head_factor_is_still_where_it_was_released():
    assert [amounts.head_factor(head) for head in ("بودجه (میلیون تومان)", "Amount")] == [10**7, 1]


def test_the_recipient_helpers_of_an_earlier_release_work_together(db):
    build_firms.firm(contact_person="Contact", contact_email="office@firm.example", language="en")

    [firm] = released.with_people(Firm.objects.all())

    assert (firm.people, released.reader_of(firm)) == ([], released.Reader("Contact", "office@firm.example", "en"))
