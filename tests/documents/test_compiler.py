"""Typst holds no memory between documents, and sets one at a time."""

import threading
from contextlib import suppress
from pathlib import Path

import pytest
import typst

from documents.compiler import one_at_a_time, typst_compiler
from tests.test_architecture import ROOT, code_of, rooms_files

NEED = 40  # megabytes
LARGE = f'#let rows = range({NEED * 100}).map(number => "x" * 10000 + str(number))'


def megabytes() -> float:
    status = Path("/proc/self/status").read_text()
    return int(status.partition("RssAnon:")[2].split()[0]) / 1000


def compile_source(source: str) -> None:
    with suppress(typst.TypstError), typst_compiler() as compiler:
        compiler.compile(input=source.encode(), format="svg")


@pytest.mark.parametrize("ending", ["", "#context panic()"], ids=["made", "failed"])
def test_memory_is_returned(ending):
    compile_source("Loads the library.")
    before = megabytes()

    compile_source(f"{LARGE}\n{ending}")

    assert megabytes() - before < NEED / 2


def test_other_threads_wait():
    got_in = []
    other = threading.Thread(target=lambda: got_in.append(one_at_a_time.acquire(blocking=False)))

    with typst_compiler():
        other.start()
        other.join()

    assert got_in == [False]


def test_one_module_imports_typst():
    found = {
        str(path.relative_to(ROOT))
        for path in rooms_files()
        for _number, names in code_of(path).imports
        if "typst" in names
    }

    assert found == {"documents/compiler.py"}
