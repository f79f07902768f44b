import { describe, expect, it } from "vitest";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { DeviceRow, MemberRow } from "../../engine/api/members.ts";
import type { BridgeState } from "../../runtime/notes/api.ts";
import { connectionExample, publishingStatus } from "./publishing-status.ts";
import { trashedMessage } from "./trashed-message.ts";

const [mine, anas, gone] = ["1a", "2b", "3c"].map((byte) => byte.repeat(16)) as ReplicaId[];
const address = { server: "wss://relay.example/yjs", room: "5e".repeat(16), token: undefined };

const member = (
  name: string,
  isMe: boolean,
  device: Partial<DeviceRow>,
  role: MemberRow["role"] = "editor",
): MemberRow => ({
  id: name as MemberId,
  name,
  isMe,
  role,
  presence: "online",
  lastSeen: undefined,
  where: undefined,
  typingIn: undefined,
  isVerified: false,
  namesake: undefined,
  devices: [
    {
      ...{
        behind: undefined,
        presence: "online",
        path: "relay",
        isThis: false,
        lastSeen: undefined,
      },
      ...{ replica: anas as ReplicaId, ...device },
    },
  ],
});

const said = (
  by: ReplicaId | undefined,
  bridge?: BridgeState,
  presence: DeviceRow["presence"] = "online",
) =>
  publishingStatus({ address, by }, bridge, [
    member("Ben", true, { replica: mine as ReplicaId, isThis: true }),
    member("Ana", false, { presence }),
  ]);

describe("a note's publishing status", () => {
  it("names the publisher, and asks for attention if their device cannot publish", () => {
    expect(said(anas)).toMatchObject({ words: "Published by Ana’s device.", needsPerson: false });
    const away = said(anas, undefined, "offline");
    expect(away.needsPerson).toBe(true);
    expect(away.words).toContain("offline");
    for (const nobody of [gone, undefined]) expect(said(nobody).needsPerson).toBe(true);
    const reader = member("Ana", false, {}, "reader");
    expect(publishingStatus({ address, by: anas }, undefined, [reader]).needsPerson).toBe(true);
  });

  it("says “up to date” on the publishing device only while it is syncing", () => {
    const others: readonly (BridgeState | undefined)[] = [
      undefined,
      { kind: "connecting" },
      { kind: "taking over" },
      { kind: "asking" },
      { kind: "left" },
      { kind: "emptied" },
      { kind: "refused", reason: "token" },
    ];
    expect(said(mine, { kind: "carrying" }).words).toContain("up to date");
    for (const state of others) expect(said(mine, state).words).not.toContain("up to date");
  });
});

it("warns that a note in the trash may still be published", () => {
  expect(trashedMessage("“Bees”", undefined)).toBe("“Bees” is in the trash.");
  expect(trashedMessage("“Bees”", { by: "1a" as ReplicaId, address })).toMatch(
    /^“Bees” is in the trash\. .* copy .* relay/u,
  );
});

describe("the code snippet for an external editor", () => {
  it("includes the URL, and the token if there is one", () => {
    const { server, room } = address;
    expect(connectionExample(address)).toContain(`"${server}",\n  "${room}",\n  doc,\n);`);
    expect(connectionExample({ ...address, token: "a/b" })).toContain(
      '{ params: { token: "a/b" } },',
    );
  });
});
