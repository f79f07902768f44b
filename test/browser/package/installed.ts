import type { UserCommand } from "../../support/command.ts";
import type { NodeVersion } from "../../support/node-versions.ts";

/** The project that package.spec.ts installs once. Commands run in it and stop after each test. */
export interface Installed {
  /** Known only while a test runs. */
  readonly folder: string;
  readonly run: (node: NodeVersion, ...words: string[]) => UserCommand;
  readonly skein: (node: NodeVersion, ...words: string[]) => UserCommand;
}
