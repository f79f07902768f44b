/** A private X display and sound server for one browser. */
import { LocalServer } from "../../support/local-server.ts";
import { startSoundServer } from "../harness/sound.ts";

export interface Desktop extends AsyncDisposable {
  /** The environment of programs that use it. */
  readonly env: NodeJS.ProcessEnv;
}

export async function startDesktop(folder: string): Promise<Desktop> {
  const sound = await startSoundServer(folder);
  const env = {
    ...sound.env,
    GDK_BACKEND: "x11",
    // Reports a network even on a machine that has only loopback.
    GIO_USE_NETWORK_MONITOR: "base",
    NO_AT_BRIDGE: "1",
    LC_ALL: "C.UTF-8",
  };
  const display = (): string | undefined => /^\d+$/m.exec(screen.output)?.[0];
  const screen = new LocalServer({
    command: "Xvfb",
    // Without -r, a key that is released late on a busy machine repeats.
    args: ["-displayfd", "1", "-screen", "0", "1280x800x24", "-nolisten", "tcp", "-noreset", "-r"],
    isReady: async () => display() !== undefined,
  });
  await screen.start();
  return {
    env: { ...env, DISPLAY: `:${display()}` },
    async [Symbol.asyncDispose]() {
      await Promise.all([screen.stop(), sound[Symbol.asyncDispose]()]);
    },
  };
}
