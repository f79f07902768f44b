/** `skein serve`: turns flags into settings and starts the relay. */
import { Command } from "commander";
import { addEnvFileOptions, parseSetting } from "../../server/src/admin/command-line.ts";
import { help } from "../../server/src/base/config.ts";
import { unquote } from "../../server/src/base/setting-values.ts";
import { type Setting, settings } from "../../server/src/base/settings.ts";

const flags: Readonly<Record<string, Setting<unknown>>> = {
  "--domain <name>": settings.domain,
  "--port <number>": settings.port,
  "--host <address>": settings.host,
  "--data <folder>": settings.dataFolder,
  "--backups <folder>": settings.backups,
  "--origin <url>": settings.origins,
  "--app-origins <urls>": settings.appOrigins,
};
const repeatable: readonly Setting<unknown>[] = [settings.origins, settings.appOrigins];

export async function serveMain(args: readonly string[]): Promise<void> {
  const command = new Command("skein serve")
    .description("Flags override the environment, which overrides the settings file.")
    .addHelpText("after", `\n${help()}`)
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
  for (const [flag, setting] of Object.entries(flags)) {
    command.option(flag, setting.what, (text: string, earlier?: string) => {
      const value = unquote(text);
      parseSetting(setting, value);
      const isRepeated = repeatable.includes(setting) && earlier !== undefined;
      return (process.env[setting.name] = isRepeated ? `${earlier},${value}` : value);
    });
  }
  addEnvFileOptions(command)
    .option("--version", "Print the version.")
    .helpOption("-h, --help", "Print this help.")
    .parse(args, { from: "user" });

  process.argv.length = 2;
  await import("../../server/src/main.ts");
}
