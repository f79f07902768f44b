/**
 * Links a new device to a user who already has one (docs/protocol.md section 10.3). This file runs
 * on both ends: the device with an identity is the host and grants it, and the other receives it.
 * They meet in a temporary space on the relay.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { makeDeviceCertificate, newIdentity } from "@skein/shared/crypto/identity.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { verifyCertificateChain } from "@skein/shared/protocol/access.ts";
import type { LinkingGrant } from "@skein/shared/space/linking-message.ts";
import {
  LinkingGuest,
  LinkingHost,
  linkingLabels,
  type LinkingOptions,
} from "@skein/shared/space/linking.ts";
import {
  formatLinkingLink,
  newLinkingSecret,
  parseCarried,
  wordsOf,
} from "@skein/shared/space/linking-secret.ts";
import { type NewSpace, spaceOfSecret } from "@skein/shared/space/new-space.ts";
import { type RelayOrigin, relayName, relayOrigin } from "../../transport/address.ts";
import { Meeting } from "../../transport/meeting.ts";
import { newPerson } from "./first-setup.ts";
import { memberOf, recoveredName } from "./custody.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { Device } from "../core/device.ts";
import {
  identityRecords,
  type OwnIdentity,
  restoreIdentity,
  type StoredIdentity,
  storeKeys,
} from "../core/identity.ts";
import { fits } from "../invites/invites.ts";
import { Cell } from "../../platform/observable.ts";
import { keysOf, openedBy } from "./space-list.ts";
import { newReplica, type SpaceRecord, spaceRecords } from "../core/space-records.ts";
import { bringOwn } from "../core/relay-admission.ts";
import type { LinkingView, Linking, LinkingRefusal } from "../api/devices.ts";
import type { Network } from "../api/sync.ts";
import { isChangingKeys } from "../core/outdated-keys.ts";

export interface LinkingPlace {
  readonly device: Device;
  readonly identity: OwnIdentity | undefined;
  /**
   * The keys and local state of the personal space, which holds the user's settings and the keys of
   * their other spaces.
   */
  readonly personal: SpaceRecord | undefined;
  readonly settings?: PersonalSettings | undefined;
  /** The personal space's connection to its relay. */
  readonly personalNetwork: () => Network | undefined;
  /** Called once this device has stored its identity. */
  readonly onLinked: () => Promise<void>;
}

const resendEveryMs = 700;
const pollMs = 50;
/** How many times the final message is repeated, since it is not acknowledged. */
const finalRepeats = 8;

/**
 * @param carried the link or words that the other device shows. If undefined, this device generates
 * them.
 */
export async function beginLinking(
  place: LinkingPlace,
  carried: string | undefined,
): Promise<Linking | LinkingRefusal | "restored"> {
  const { device, identity } = place;
  if (identity !== undefined && identity.seed === undefined) {
    return { kind: "refusal", reason: "not from here" };
  }
  const given = carried === undefined ? undefined : parseCarried(carried);
  if (given?.kind === "refusal") return given;
  if (given?.kind === "recovery") {
    if (identity !== undefined) return { kind: "refusal", reason: "not here" };
    await restore(place, given.seed);
    return "restored";
  }
  const secret = given?.secret ?? newLinkingSecret(device.env.random);
  const relay = (given?.origin && relayOrigin(given.origin)) || device.relay;
  const link = formatLinkingLink(device.relay, secret);
  const shown = given === undefined ? { link, words: wordsOf(secret) } : undefined;
  const space = await spaceOfSecret(device.suite, secret, linkingLabels.space);
  return LiveLinking.begin(place, { space, relay, shown });
}

interface MeetingPlace extends Pick<Linking, "shown"> {
  readonly space: NewSpace;
  readonly relay: RelayOrigin;
}

class LiveLinking implements Linking {
  readonly kind = "linking";
  readonly shown: Linking["shown"];
  readonly state = new Cell<LinkingView>({ kind: "waiting" });
  readonly #place: LinkingPlace;
  readonly #meetingPlace: MeetingPlace;
  #party: LinkingHost | LinkingGuest | undefined;
  #meeting: Meeting | undefined;
  #lastSent: Uint8Array | undefined;
  #finalRepeatsLeft = finalRepeats;
  #isRegistering = false;
  #isRefused = false;

  static async begin(place: LinkingPlace, at: MeetingPlace): Promise<LiveLinking> {
    const linking = new LiveLinking(place, at);
    const { device } = place;
    device.troubles.storage("linking", undefined);
    const options = {
      env: device.env,
      suite: device.suite,
      space: at.space.tag,
      onChanged: () => linking.#updateState(),
    };
    linking.#party = await partyOf(place, options, () => linking.#untilKeysAreCurrent());
    linking.#meeting = await Meeting.open({
      env: device.env,
      suite: device.suite,
      relay: at.relay,
      space: at.space,
      newSocket: (address) => device.platform.newSocket(address),
      fetch: (address, init) => device.platform.fetch(address, init),
      onHeard: (from, plain) => {
        linking.#party
          ?.hear(from, plain)
          .then(() => linking.#sendIfChanged())
          .catch((error: unknown) => device.troubles.storage("linking", error));
      },
      onChanged: () => linking.#updateState(),
      onBug: device.onBug,
    });
    void linking.#resend();
    return linking;
  }

  private constructor(place: LinkingPlace, at: MeetingPlace) {
    this.#place = place;
    this.#meetingPlace = at;
    this.shown = at.shown;
  }

  compared(areSame: boolean): void {
    this.#party
      ?.compared(areSame)
      .then(() => this.#sendIfChanged())
      .catch((error: unknown) => this.#place.device.troubles.storage("linking", error));
  }

  close(): void {
    this.#party?.end("stopped");
    this.#sendIfChanged();
  }

  /**
   * The new device has no recovery words, so it could never replace personal keys that a revocation
   * has outdated. A relay admits only the current ones.
   */
  async #untilKeysAreCurrent(): Promise<void> {
    const { device, settings, personalNetwork } = this.#place;
    const isUndecided = (network: Network | undefined): boolean =>
      network === undefined ||
      network.kind === "connecting" ||
      isChangingKeys(network) ||
      (network.kind === "waiting" && network.relay === relayName(this.#meetingPlace.relay));
    await device.scheduler.poll(
      pollMs,
      () =>
        this.#party?.state.kind === "ended" ||
        settings?.core.record.get().removed !== undefined ||
        !isUndecided(personalNetwork()),
    );
  }

  /** Repeats the current message until shortly after the end, or until the tab closes. */
  async #resend(): Promise<void> {
    while (await this.#place.device.scheduler.sleep(resendEveryMs)) {
      this.#party?.tick();
      const kind = this.#party?.state.kind;
      if ((kind === "linked" || kind === "ended") && this.#finalRepeatsLeft-- <= 0) break;
      this.#send();
      this.#updateState();
    }
    this.#meeting?.close();
  }

  /** Sends the current message immediately if it has changed. */
  #sendIfChanged(): void {
    if (this.#party?.saying !== this.#lastSent) this.#send();
  }

  #send(): void {
    const saying = this.#party?.saying;
    this.#lastSent = saying;
    if (saying !== undefined) this.#meeting?.say(saying);
  }

  #updateState(): void {
    const [party, relay] = [this.#party?.state, this.#meeting?.state];
    if (party === undefined) return;
    if (party.kind === "linked") this.#place.device.troubles.storage("linking", undefined);
    const isOver = party.kind === "linked" || party.kind === "ended";
    if (relay?.kind === "connected") this.#sendOnConnect();
    const needsToken = relay?.kind === "refused" && relay.code === codes.unknownSpace;
    if (needsToken && !isOver) this.#registerSpace();
    const wasAway =
      this.state.get().kind === "no relay" &&
      relay?.kind !== "connected" &&
      !(needsToken && !this.#isRefused);
    const isRefused = relay?.kind === "refused" && this.#isRefused;
    if (isOver || !(relay?.kind === "waiting" || isRefused || wasAway)) this.state.set(party);
    else if (!wasAway) {
      const { relay: origin } = this.#meetingPlace;
      const outdated = relay?.kind === "waiting" ? relay.outdated : undefined;
      const name = relayName(origin);
      this.state.set({ kind: "no relay", relay: name, needsToken, ...(outdated && { outdated }) });
    }
  }

  #hasConnected = false;
  /** Sends the current message as soon as the device first connects. */
  #sendOnConnect(): void {
    if (this.#hasConnected) return;
    this.#hasConnected = true;
    this.#send();
  }

  /**
   * On a private relay, the device with an identity registers the temporary space. The other device
   * waits for that.
   */
  #registerSpace(): void {
    if (this.#isRegistering) return;
    this.#isRegistering = true;
    const { device, identity } = this.#place;
    const { relay, space } = this.#meetingPlace;
    const bring = async () => {
      const answer = identity && (await bringOwn(device, relay, space));
      this.#isRefused = answer?.kind === "refused";
      this.#meeting?.connectNow();
      const waitMs = this.#isRefused ? askAgainMs : tryAgainMs;
      device.scheduler.after(waitMs, () => (this.#isRegistering = false));
    };
    bring().catch((error: unknown) => device.troubles.storage("linking", error));
  }
}

const askAgainMs = 10_000;
const tryAgainMs = 2_000;

async function partyOf(
  { device, identity, personal, settings, onLinked }: LinkingPlace,
  options: LinkingOptions,
  untilKeysAreCurrent: () => Promise<void>,
): Promise<LinkingHost | LinkingGuest> {
  const { suite } = device;
  if (identity === undefined) {
    const own = await newIdentity(suite);
    return new LinkingGuest({
      ...options,
      device: own,
      keep: async (grant) => {
        const { name, deviceCertificate } = grant;
        const stored: StoredIdentity = {
          name,
          deviceCertificate,
          device: storeKeys(suite, own),
          isFurther: true,
        };
        await keep(device, stored, grant.personal);
        await onLinked();
      },
    });
  }
  // Untranslated: an error for developers.
  if (personal === undefined) throw new Error("This device has an identity but no personal space.");
  const { memberKeys, name } = identity;
  const member = await memberOf(device, identity);
  return new LinkingHost({
    ...options,
    member: memberKeys,
    grant: async (keys) => {
      await untilKeysAreCurrent();
      const opens = keysOf(settings?.core.record.get() ?? personal);
      return {
        deviceCertificate: await makeDeviceCertificate(suite, member, keys),
        seed: undefined,
        name,
        personal: { ...opens, seeds: seedsForRole(opens.seeds, "editor") },
      };
    },
  });
}

/**
 * Stores the identity and the personal space in one transaction. With only one of them, the device
 * would start over.
 */
async function keep(
  device: Device,
  stored: StoredIdentity,
  keys: LinkingGrant["personal"],
): Promise<void> {
  const { kv, suite, env } = device;
  const chain = await verifyCertificateChain(suite, keys.certificates);
  if (chain.kind === "refused" || !(await fits(device, keys, chain.newest))) {
    // Untranslated: an error for developers.
    throw new Error("The keys from the other device do not open the personal space.");
  }
  const record: SpaceRecord = {
    kind: "personal",
    name: stored.name,
    ...openedBy(device, keys),
    replica: await newReplica(suite, await restoreIdentity(suite, stored), chain.space),
    admission: { kind: "named" },
    sinceMs: env.clock.now(),
    links: [],
  };
  const identities = identityRecords(kv);
  await kv.write(["meta", "spaces"], "strict", async (tx) => {
    const held = await identities.read(tx, "identity");
    if (held !== undefined)
      // Untranslated: an error for developers.
      throw new Error("This device was set up with another identity in the meantime.");
    identities.put(tx, "identity", stored);
    spaceRecords(kv).put(tx, chain.space, record);
  });
}

/** Creates a device identity from the recovery words. No other device is needed. */
async function restore({ device, onLinked }: LinkingPlace, seed: Uint8Array<ArrayBuffer>) {
  const stored = await newPerson(device, recoveredName, seed);
  await identityRecords(device.kv).update("identity", (held) => {
    if (held !== undefined && !equalBytes(held.seed ?? new Uint8Array(), seed)) {
      // Untranslated: an error for developers.
      throw new Error("This device was set up with another identity in the meantime.");
    }
    return held ?? { ...stored, isFurther: true, isSeedTemporary: true };
  });
  await onLinked();
}
