/** What an action works with: one tab of one device, the step's random numbers, and the model. */
import type { Engine } from "@skein/client/engine/engine.ts";
import type { Role } from "@skein/client/engine/api/members.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import type { Tab } from "../../support/app-world.ts";
import type { Device } from "./device.ts";
import type { Act } from "./model/history.ts";
import type { Audience, Model, Person } from "./model/model.ts";
import { appearsAs, hasRole } from "./model/rules.ts";
import { all, surelyIf, type Verdict } from "./model/verdict.ts";
import type { Simulation } from "./simulation.ts";

export interface Action {
  /** How often it is chosen, compared with the other actions of a seed. */
  readonly weight: number;
  /** Which devices can take it. By default, those of current and former members. */
  readonly by?: (device: Device, model: Model, random: Prng) => boolean;
  /** Actions that give it something to act on. A seed that lacks them takes them first. */
  readonly needs?: readonly string[];
  run(turn: Turn): Promise<void> | void;
}

/** Actions by name. Each seed uses some of the features. */
export type Feature = Readonly<Record<string, Action>>;

/** The step has nothing to act on, or the app has refused it. The run goes on. */
export class Skipped extends Error {}

/** The run fails if the model says that the command was allowed. */
export class Refused extends Skipped {
  readonly isAllowed: Verdict;

  constructor(reason: string, isAllowed: Verdict) {
    super(reason);
    this.isAllowed = isAllowed;
  }
}

export function skipUnless(condition: boolean): asserts condition {
  if (!condition) throw new Skipped();
}

export const members = (device: Device): boolean => !device.person.isGuest;

export const founder = ({ person }: Device, { people }: Model): boolean => person === people[0];

/** Owners, and sometimes others, whose attempts must have no effect. */
export const mostlyOwners = (device: Device, model: Model, random: Prng): boolean =>
  members(device) &&
  (hasRole(model.workspace, device.person, "owner") !== "no" || random.chance(0.25));

export class Turn {
  readonly sim: Simulation;
  readonly model: Model;
  readonly random: Prng;
  readonly device: Device;
  readonly person: Person;
  readonly tab: Tab;
  readonly app: Engine;
  /** False if the step ends without having done what its name says. */
  hasEffect = true;

  constructor(sim: Simulation, device: Device, random: Prng) {
    this.sim = sim;
    this.model = sim.model;
    this.random = random;
    this.device = device;
    this.person = device.person;
    this.tab = random.pick(device.tabs);
    this.app = this.tab.app;
  }

  pick<T>(items: readonly T[]): T {
    skipUnless(items.length > 0);
    return this.random.pick(items);
  }

  log(text: string): void {
    this.sim.log(`${this.device.name} tab ${this.tab.number} ${text}`);
  }

  /** Records a change that the app has committed. */
  did(text: string): Act {
    this.log(text);
    return this.model.history.record(this.device, true);
  }

  /** Records a change that a crash may still lose. */
  began(text: string): Act {
    return Object.assign(this.did(text), { isSaved: false });
  }

  /** Whether this device must take its user to have at least that role now. */
  is(least: Role, audience: Audience = this.model.workspace): Verdict {
    return appearsAs(this.model, this.device, audience, least);
  }

  /**
   * For commands that need the relay. A device may still be reconnecting until it has synced, and
   * reconnects when an owner learns of a membership change and replaces the keys.
   */
  get reachesRelay(): Verdict {
    if (!this.sim.isConnected(this.device)) return "no";
    const { history, rulings, workspace } = this.model;
    const owners = this.sim.inUse.filter(
      ({ person }) => hasRole(workspace, person, "owner") !== "no",
    );
    const hasKeys = [this.device, ...owners].every((device) =>
      rulings.every((act) => history.knownTo(device).has(act)),
    );
    return surelyIf(hasKeys && this.app.network.get().kind === "connected");
  }

  /**
   * Ends the step if the app refuses the command. Programming errors fail the run.
   * @param isAllowed whether the app must accept it. By default, it must for the workspace's editors.
   */
  async attempt<T>(
    command: Promise<T> | undefined,
    isAllowed: Verdict = this.is("editor"),
  ): Promise<T> {
    if (isAllowed === "no") this.hasEffect = false;
    if (command === undefined) throw new TypeError("The app lacks an optional command.");
    try {
      return await command;
    } catch (error) {
      if (error instanceof TypeError || !(error instanceof Error)) throw error;
      const isLocked = this.model.notes.some(
        ({ title, lockedBy }) =>
          lockedBy.ever.some(Boolean) &&
          new RegExp(`${title}.* is locked`, "u").test(error.message),
      );
      throw new Refused(error.message, isLocked ? all(isAllowed, "maybe") : isAllowed);
    }
  }

  space(audience: Audience): Space {
    const space = this.#reachable(audience);
    skipUnless(space !== undefined);
    return space;
  }

  /** A space that the user has left stays on the device for a while, but no view leads there. */
  #reachable({ tag }: Audience): Space | undefined {
    const space = this.app.space(tag);
    const outer = space?.within ?? tag;
    return this.app.spaces.get().some((listed) => listed.tag === outer) ? space : undefined;
  }

  /** Whether the views would offer to write there. */
  offersWriting(audience: Audience): boolean {
    const space = this.#reachable(audience);
    if (space === undefined || space.waitingForFirst.get()) return false;
    return space.myRole.get() !== "reader" && space.members.get().some(({ isMe }) => isMe);
  }

  /** Another current member of the workspace. */
  otherMember(isWanted: (person: Person) => boolean = () => true): Person {
    const { people, workspace } = this.model;
    return this.pick(
      people
        .filter(isWanted)
        .filter((each) => each !== this.person && hasRole(workspace, each, "reader") === "yes"),
    );
  }

  /** Syncs if the device may lack one of `acts`. Skips the step if it still may. */
  async learn(acts: readonly Act[]): Promise<void> {
    const knowsAll = (): boolean =>
      acts.every((act) => this.model.history.knownTo(this.device).has(act));
    if (!knowsAll()) await this.sim.sync();
    skipUnless(knowsAll());
  }

  /** Call before a membership change, which has to follow all earlier ones. */
  prepareRuling(): Promise<void> {
    return this.learn(this.model.rulings);
  }
}
