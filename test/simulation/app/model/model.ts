/**
 * What people did, recorded without asking the app for anything but ids. Every text and file holds a
 * unique token, by which the checks recognise it on a screen, in an export or in a decrypted log.
 */
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import type { Role } from "@skein/client/engine/api/members.ts";
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Device } from "../device.ts";
import type { PlannedEvent } from "./events.ts";
import { type Act, History } from "./history.ts";
import type { PlannedList } from "./lists.ts";
import { Register } from "./register.ts";
import type { Verdict } from "./verdict.ts";

export interface Person {
  readonly name: string;
  readonly id: MemberId;
  readonly recoveryWords: string;
  /** Joined a guest link, and never the workspace. */
  readonly isGuest: boolean;
  /** Whether they have blocked each other member. */
  readonly blocks: Map<Person, Register<boolean>>;
}

/** A space: the workspace, a conversation, one person's private notes, or a guest copy. */
export class Audience {
  readonly name: string;
  readonly kind: "workspace" | "private" | "direct" | "only me" | "guests";
  readonly tag: SpaceTag;
  readonly #roles = new Map<Person, Register<Role | undefined>>();

  constructor(name: string, kind: Audience["kind"], tag: SpaceTag) {
    this.name = name;
    this.kind = kind;
    this.tag = tag;
  }

  /** Its value is undefined while the person is not a member. */
  roleOf(person: Person): Register<Role | undefined> {
    const role = this.#roles.get(person) ?? new Register<Role | undefined>(undefined);
    this.#roles.set(person, role);
    return role;
  }
}

export class Channel {
  readonly audience: Audience;
  readonly id: DocumentId;
  /** Undefined for the channel that its space starts with. */
  readonly created: Act | undefined;
  readonly topic = new Register<string | undefined>(undefined);
  readonly isAnnouncementOnly = new Register(false);

  constructor(audience: Audience, id: DocumentId, created?: Act) {
    this.audience = audience;
    this.id = id;
    this.created = created;
  }
}

export interface Content {
  readonly token: string;
  readonly act: Act;
  /** The token that its attachment holds. */
  readonly file: string | undefined;
  /** Its author's tab showed it as sent at some time. */
  wasSent: boolean;
}

export interface Message extends Content {
  readonly channel: Channel;
  /** The token that an edit put after `token`. */
  readonly edit: Register<string | undefined>;
  readonly isPinned: Register<boolean>;
  readonly isDeleted: Register<boolean>;
}

export interface Line extends Content {
  readonly note: Note;
  /** Set if a guest wrote it in the copy behind this link. */
  readonly link: Link | undefined;
  /** Set for a task. `isTold` is false for its author, and for a member who cannot read the note. */
  readonly assignment?: { readonly member: string; readonly isTold: boolean };
}

export class Note {
  readonly title: string;
  readonly audience: Audience;
  readonly place: NotePlace;
  readonly created: Act;
  /** The note that it was moved from. */
  readonly original: Note | undefined;
  readonly isTrashed = new Register(false);
  readonly isDeleted = new Register(false);
  readonly lockedBy = new Register<Person | undefined>(undefined);
  /** Each has the tokens of a later title, a tag and a comment. */
  readonly labels: { readonly tokens: readonly string[]; readonly act: Act }[] = [];

  constructor(title: string, audience: Audience, id: DocumentId, created: Act, original?: Note) {
    this.title = title;
    this.audience = audience;
    this.place = { space: audience.tag, note: id };
    this.created = created;
    this.original = original;
  }

  /** This note, and those that it was moved from. */
  get lineage(): Note[] {
    return [this, ...(this.original?.lineage ?? [])];
  }
}

/** A folder or a connected document that was created in order to be deleted. */
interface Discarded {
  readonly tokens: readonly string[];
  readonly audience: Audience;
  readonly isDeleted: Register<boolean>;
}

export interface Invite {
  readonly name: string;
  readonly url: string;
  readonly created: Act;
  readonly isRevoked: Register<boolean>;
}

export interface Link {
  readonly note: Note;
  readonly role: "reader" | "editor";
  readonly guests: Audience;
  readonly created: Act;
  readonly isRevoked: Register<boolean>;
  /** Its first address, then the replacements. */
  readonly invites: Invite[];
}

export class Model {
  /** The workspace's name and picture. */
  readonly name = new Register("Garden");
  readonly picture = new Register<string | undefined>(undefined);
  readonly photos = new Map<Person, Register<string | undefined>>();
  readonly history = new History();
  readonly people: Person[] = [];
  /** The workspace is first. */
  readonly audiences: Audience[] = [];
  readonly channels: Channel[] = [];
  readonly messages: Message[] = [];
  /** The messages that expire when the next month passes. */
  readonly disappearing: Message[] = [];
  /** The tokens added to the connected document. */
  readonly documentEdits = new Map<string, Act>();
  readonly notes: Note[] = [];
  readonly lines: Line[] = [];
  /** The tokens of suggested additions. Accepting one adds a line. */
  readonly suggested: string[] = [];
  readonly discarded: Discarded[] = [];
  /** The times that someone deleted all of a member's messages, which includes comments. */
  readonly purges: { readonly act: Act; readonly author: Person }[] = [];
  readonly events: PlannedEvent[] = [];
  /** How many times have been made up for events. */
  eventTimes = 0;
  readonly lists: PlannedList[] = [];
  /** The removals that end links. */
  readonly endings: Act[] = [];
  readonly invites: (Invite & { readonly id: string })[] = [];
  readonly links: Link[] = [];
  readonly revocations = new Map<Device, Act>();
  /** Membership changes. Each sees all earlier ones, except the pairs of `ruleConcurrently`. */
  readonly rulings: Act[] = [];
  /** Rulings by an owner who lost that role concurrently. Their keys may still reach the relay first. */
  readonly voidRulings: Act[] = [];

  get workspace(): Audience {
    const [first] = this.audiences;
    if (first === undefined) throw new Error("The workspace has not been created yet.");
    return first;
  }

  /** Gives or ends a role, as a membership change. */
  rule(
    act: Act,
    audience: Audience,
    person: Person,
    role: Role | undefined,
    counts?: () => Verdict,
  ): void {
    this.rulings.push(act);
    audience.roleOf(person).write(act, role, counts);
  }
}
