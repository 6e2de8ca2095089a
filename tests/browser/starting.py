"""The Chromium of this machine, as all tests start it."""

import os
import shutil

WITHOUT = [
    "RenderDocument",  # a new frame, with all that draws it, for each page of the same site
    # Playwright's own list gives way to ours: these of it bear on the tests, or call other machines.
    *("AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "HttpsUpgrades", "PaintHolding"),
    *("HttpsFirstBalancedModeAutoEnable", "ThirdPartyStoragePartitioning", "AvoidCorsURLLoaderRestartOnRedirect"),
    *("MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PreconnectToSearch", "AimEnabled"),
]
FLAGS = [
    "--headless=new",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--process-per-site",  # a new page runs in the warm process of the one before it
    "--renderer-process-limit=1",  # for each context: none is started in reserve
    "--in-process-gpu",
    "--font-render-hinting=none",  # as on telephones; to fit letters to dots is a tenth of the browser's work
    # Nobody looks at the picture: pages are laid out as ever, but not painted.
    *("--force-gpu-mem-available-mb=1", "--default-tile-width=2048", "--default-tile-height=2048"),
    "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface",
    f"--disable-features={','.join(WITHOUT)}",
]
NAMES = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"]


def start(playwright):
    path = os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, NAMES)), None)
    assert path, "Install chromium, or put its path into CHROMIUM."
    return playwright.chromium.launch(executable_path=path, args=FLAGS)
