/** Starts a relay with open Yjs rooms for browser tests, which cannot start one themselves. */
import type { RunningRelay } from "@skein/server/serve.ts";
import type { TestProject } from "vitest/node";
import { startRelay, yjsRooms } from "./relay.ts";

declare module "vitest" {
  interface ProvidedContext {
    openRoomsPort: number;
  }
}

let relay: RunningRelay | undefined;

export async function setup(project: TestProject): Promise<void> {
  relay = await startRelay({ yjs: yjsRooms() });
  project.provide("openRoomsPort", relay.port);
}

export async function teardown(): Promise<void> {
  await relay?.close();
}
