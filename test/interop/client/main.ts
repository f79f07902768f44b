/** The command line of the second client. See docs/testing.md. */
import { parseArgs } from "node:util";
import { check } from "./bytes.ts";
import { Client } from "./client.ts";
import { redeemInvite } from "./invite.ts";

const USAGE = "Usage: main.ts LINK [--channel NAME] [--note TITLE] [--post TEXT] [--name NAME]";

/** Replaces control characters, so that other members' text cannot drive the terminal. */
const printable = (text: string): string => text.replaceAll(/[^\P{Cc}\n\t]/gu, "\ufffd");

let client: Client | undefined;
try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      channel: { type: "string", default: "general" },
      note: { type: "string" },
      post: { type: "string" },
      name: { type: "string", default: "Second client" },
    },
  });
  check(positionals.length === 1, USAGE);
  const invite = await redeemInvite(positionals[0]!);
  client = new Client(invite);
  await client.connection.sync();
  const lines = [`${invite.spaceName} #${values.channel}`, ...client.channel(values.channel)];
  if (values.note !== undefined) lines.push("", values.note, ...client.note(values.note));
  console.log(printable(lines.join("\n")));
  if (values.post !== undefined) {
    await client.join(values.name);
    await client.post(values.channel, values.post);
  }
} catch (error) {
  console.error(printable((error as Error).message));
  process.exitCode = 1;
} finally {
  client?.connection.close();
}
