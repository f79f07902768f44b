/** An export contains everything that the device can read, or names what it omits. */
import type { Engine } from "@skein/client/engine/engine.ts";
import { exportWithPrivate } from "@skein/client/runtime/api/export-private.ts";
import type { ExportTarget } from "@skein/client/runtime/api/transfer.ts";
import { asText } from "../../../support/recoverable.ts";
import type { Device } from "../device.ts";
import { hasRole } from "../model/rules.ts";
import { readScreen } from "../screen.ts";
import type { Simulation } from "../simulation.ts";

export async function checkExport(sim: Simulation, device: Device, app: Engine): Promise<void> {
  const { audiences, workspace } = sim.model;
  const outer = app.space(workspace.tag);
  if (outer === undefined) return;
  // The model lists the spaces, because the app's lists are what the export relies on.
  const readable = new Map<string, string[]>();
  for (const audience of audiences.filter(({ kind }) => kind !== "guests")) {
    const space = app.space(audience.tag);
    if (space === undefined || hasRole(audience, device.person, "reader") === "no") continue;
    const { messages, notes } = await readScreen(space);
    // No view shows a channel in the private notes, where only the readers check posts.
    const posted = messages.filter(({ isRefused }) => !isRefused && audience.kind !== "only me");
    const { name } = space.description.get();
    readable.set(name, [
      ...(readable.get(name) ?? []),
      // JSON escapes the line breaks of a poll.
      ...posted.flatMap(({ text, files }) => [text.replaceAll("\n", "\\n"), ...files]),
      ...notes.flatMap(({ title, text, files }) => [title, ...text.split(/\s+/u), ...files]),
    ]);
  }

  let archive = "";
  const target: ExportTarget = {
    async write(_path, content) {
      if (typeof content === "string") archive += content;
      else for await (const bytes of content) archive += asText(bytes);
    },
  };
  const result = await exportWithPrivate(app, outer, target, {});
  for (const [name, texts] of readable) {
    const omitted = texts.find((text) => !archive.includes(text));
    if (omitted !== undefined && result.skipped?.includes(name) !== true) {
      sim.fail("an export silently omits content", `${omitted} of ${name} on ${device.name}`);
    }
  }
}
