/** A private, silent sound server. Firefox and WebKit play no audio without an output device. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { LocalServer } from "../../support/local-server.ts";

export interface SoundServer extends AsyncDisposable {
  /** The environment of programs that use it. */
  readonly env: NodeJS.ProcessEnv;
}

export async function startSoundServer(folder: string): Promise<SoundServer> {
  const socket = join(folder, "sound");
  const env = {
    ...process.env,
    HOME: folder,
    XDG_RUNTIME_DIR: folder,
    PULSE_SERVER: `unix:${socket}`,
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    DBUS_SYSTEM_BUS_ADDRESS: "disabled:",
  };
  const server = new LocalServer({
    command: "pulseaudio",
    args: [
      "-n",
      "--exit-idle-time=-1",
      "--load=module-null-sink norewinds=1",
      `--load=module-native-protocol-unix socket=${socket}`,
    ],
    env,
    isReady: async () => existsSync(socket),
  });
  await server.start();
  return {
    env,
    async [Symbol.asyncDispose]() {
      await server.stop();
    },
  };
}
