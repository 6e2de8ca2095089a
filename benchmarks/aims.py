"""Time and memory depend on the machine, so a missed aim is reported. Only a wrong result fails a benchmark."""


def report_aim(what: str, measured: float, at_most: float, unit: str = "") -> None:
    verdict = "MISSED" if measured > at_most else "met"
    print(f"aim {verdict}: {what}: {measured:.2f}{unit} (at most {at_most:g}{unit})", flush=True)
