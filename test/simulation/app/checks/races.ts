/** Counts the outcomes that the model leaves open. The other checks only require agreement on them. */
import type { Excuse } from "../excuses.ts";
import type { Audience } from "../model/model.ts";
import type { Register } from "../model/register.ts";
import { counts, endsTrue, isLinkOpen, isUnrevoked, publishes, reads } from "../model/rules.ts";
import { all } from "../model/verdict.ts";
import { writesOf } from "../model/writes.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";

export function countRaces(sim: Simulation): void {
  const { model } = sim;
  for (const { act } of writesOf(model).filter((write) => write.counts === "maybe")) {
    sim.excuse(
      act.mayBeLost
        ? "a tab or device ended before a write was safe"
        : "a write was concurrent with a change of its author's rights",
    );
  }

  const countValues = (excuse: Excuse, registers: readonly Register<unknown>[]): void => {
    for (const { final } of registers) if (new Set(final).size > 1) sim.excuse(excuse);
  };
  countValues(
    "a deletion depends on a race",
    [...model.messages, ...model.notes].map(({ isDeleted }) => isDeleted),
  );
  countValues(
    "a role depends on a race",
    model.people.map((person) => model.workspace.roleOf(person)),
  );
  countValues("an edit, pin, setting or the trash depends on a race", [
    ...model.messages.flatMap(({ edit, isPinned }) => [edit, isPinned]),
    ...model.channels.flatMap(({ topic, isAnnouncementOnly }) => [topic, isAnnouncementOnly]),
    ...model.notes.map(({ isTrashed }) => isTrashed),
    ...[model.name, model.picture, ...model.photos.values()],
  ]);

  for (const link of model.links) {
    for (const invite of link.invites) {
      if (all(isLinkOpen(model, link), isUnrevoked(model, invite)) === "maybe")
        sim.excuse("a guest link may have closed");
    }
  }
  for (const audience of model.audiences.slice(1)) {
    for (const person of model.people) {
      if (reads(model, audience, person) === "maybe")
        sim.excuse("a person may or may not have a conversation, private notes or a guest copy");
    }
  }
}

/** A deletion may lose its race. If it has won, so that no reader shows the item, it must be complete. */
export function settleDeletions({ model }: Simulation, survey: Survey): void {
  const settle = (
    isDeleted: Register<boolean>,
    audience: Audience,
    isShown: (view: View) => boolean,
  ): void => {
    const readers = readersOf(survey, audience);
    if (endsTrue(isDeleted) === "maybe" && readers.length > 0 && !readers.some(isShown))
      isDeleted.settle(true);
  };
  for (const { act, channel, isDeleted, token } of model.messages) {
    const isShown = ({ messages }: View): boolean =>
      messages.some(({ text }) => text.startsWith(token));
    if (publishes(model, act, channel) === "yes") settle(isDeleted, channel.audience, isShown);
  }
  for (const { created, audience, isDeleted, place } of model.notes) {
    const isShown = ({ notes }: View): boolean => notes.some(({ id }) => id === place.note);
    if (counts(model, created, audience, "editor") === "yes") settle(isDeleted, audience, isShown);
  }
}
