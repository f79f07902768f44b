/** What the WebKit tests need from the system. */
import { spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { findProgram } from "../test/support/local-server.ts";

/** Another Python on the PATH would not see the distribution's GObject bindings. */
export const systemPython = "/usr/bin/python3";

export const webkitPackages: readonly string[] = [
  "gir1.2-webkit2-4.1",
  "python3-gi",
  "xvfb",
  "xdotool",
  "pulseaudio",
  "gstreamer1.0-plugins-base",
  "gstreamer1.0-plugins-good",
  "gstreamer1.0-plugins-bad",
  "libgl1-mesa-dri",
  "fonts-dejavu-core",
];

/** The interpreter for the test browser, or undefined if any part is missing. */
export function findWebKit(): string | undefined {
  if (!["Xvfb", "xdotool", "pulseaudio"].every(findProgram)) return undefined;
  // MediaRecorder needs the transcoder from GStreamer's "bad" plugins.
  if (globSync("/usr/lib{,64,/*}/gstreamer-1.0/libgsttranscode.so").length === 0) return undefined;
  const check = "import gi; gi.require_version('WebKit2', '4.1')";
  return spawnSync(systemPython, ["-c", check]).status === 0 ? systemPython : undefined;
}
