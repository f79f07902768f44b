/**
 * Tests which members hold keys that they should not have, and which lack keys, according to the
 * log.
 */
import { beforeEach, describe, expect, it } from "vitest";
import type { Role } from "../crypto/access-keys.ts";
import type { DeviceId } from "../id/id.ts";
import { type Epoch, holdingOf } from "./epochs.ts";
import { invite, member, replica, Story } from "./membership-story.contract.ts";

const [ana, ben, cleo] = [member("a"), member("b"), member("c")];
const [anas, bens, cleos] = [replica("aa"), replica("bb"), replica("cc")];
const device = (of: string) => `d${of.slice(1)}` as DeviceId;
const [writing, reading] = [invite("e"), invite("f")];

let story: Story;
beforeEach(() => {
  story = new Story();
  story.found(anas, ana);
  story.invite(anas, writing, "editor");
  story.invite(anas, reading, "reader");
  story.join(bens, ben, writing);
  story.join(cleos, cleo, reading);
});

/** Keys created right after all events so far. */
const changed = (held: Readonly<Record<string, Role>>): Epoch => ({
  ...{ certificate: new Uint8Array(), hash: "01", previous: "00", salt: "", n: 1, grants: [] },
  authors: new Set(),
  since: story.name(anas, "Garden"),
  held: new Map(Object.entries(held).map(([of, role]) => [device(of), role])),
});
const holding = (epoch?: Epoch) => holdingOf(story.membership, epoch);
const nobody = { gone: [], above: [], isOwners: false, lacking: [] };

describe("before any key rotation", () => {
  it("every member holds the keys that they joined with", () => {
    expect(holding()).toEqual(nobody);
  });

  it("members who were removed or have left are reported as still holding the space's keys", () => {
    story.remove(anas, ben);
    expect(holding()).toEqual({ ...nobody, gone: [ben] });
    story.remove(cleos, cleo);
    expect(holding()).toEqual({ ...nobody, gone: [ben, cleo] });
  });

  it("a promoted member is reported as lacking their new role's keys, and a demoted one as still holding their old role's keys", () => {
    story.appoint(anas, cleo, "owner");
    expect(holding().lacking).toMatchObject([{ device: device(cleos), role: "owner" }]);
    story.appoint(anas, ben, "reader");
    expect(holding()).toMatchObject({ above: [ben], isOwners: false });
  });

  it("a departed owner still holds owner keys", () => {
    story.appoint(anas, ben, "owner");
    story.remove(bens, ana);
    expect(holding()).toMatchObject({ gone: [ana], isOwners: true });
  });
});

describe("after a key rotation", () => {
  const all = { [anas]: "owner", [bens]: "editor", [cleos]: "reader" } as const;

  it("a member is reported only if they were sent keys for a higher role than their own", () => {
    expect(holding(changed(all))).toEqual(nobody);
    expect(holding(changed({ ...all, [cleos]: "editor" })).above).toEqual([cleo]);
  });

  it("a member who was not sent the new keys is reported as lacking them, unless they joined later", () => {
    const { [cleos]: _, ...others } = all;
    expect(holding(changed(others)).lacking).toMatchObject([{ device: device(cleos) }]);
    const epoch = changed(all);
    const dora = replica("dd");
    story.join(dora, member("d"), writing);
    expect(holding(epoch)).toEqual(nobody);
    story.remove(anas, member("d"));
    expect(holding(epoch).gone).toEqual([member("d")]);
  });

  it("a removed owner who created the keys is reported as holding them, even though none were sent to them", () => {
    story.appoint(anas, ben, "owner");
    const { [bens]: _, ...others } = all;
    const epoch = { ...changed(others), authors: new Set([bens]) };
    story.remove(anas, ben);
    expect(holding(epoch)).toMatchObject({ gone: [ben], isOwners: true });
  });

  it("a removed member is reported as holding the new keys only if they were sent them, and as lacking them once readmitted", () => {
    story.remove(anas, ben);
    const { [bens]: _, ...others } = all;
    const epoch = changed(others);
    expect(holding(epoch)).toEqual(nobody);
    expect(holding(changed(all)).gone).toEqual([ben]);
    story.appoint(anas, ben, "editor");
    expect(holding(epoch).lacking).toMatchObject([{ device: device(bens), role: "editor" }]);
  });
});
