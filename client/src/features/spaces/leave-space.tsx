/** Parting with a space: on this device alone, or on all of this person's, with what each does and cannot do. */
import { useState } from "react";
import { useSpace, useWays } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { counted } from "../../model/text/list-words.ts";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { awaitedWords } from "../channels/awaited-words.ts";
import { unsendable } from "./unsendable.ts";
import "./leave-space.css";

export function LeaveSpaceDialog({ onClose }: { readonly onClose: () => void }) {
  const { app, go, show } = useWays();
  const space = useSpace();
  // As it is called now: it is gone from the list before the dialog is.
  const [name] = useState(() => space.name.get());
  const members = useObservable(space.members);
  const role = useObservable(space.myRole);
  const awaited = awaitedWords(useObservable(space.conversations), members);
  const ending = useObservable(space.ending);
  const { mayOnlyRead } = useObservable(space.sync);
  const isReader = role === "reader" || mayOnlyRead;
  const lost = isReader ? unsendable(app, space) : 0;
  const losesUnsent = lost > 0;
  const [busy, setBusy] = useState<"here" | "everywhere">();
  const [failed, setFailed] = useState(false);
  const others = members.filter(({ isMe }) => !isMe);
  const isLastOwner = role === "owner" && others.every((each) => each.role !== "owner");

  const part = (where: "here" | "everywhere") => {
    setBusy(where);
    // Also what they have cancelled would wait for ever.
    if (where === "here" && isReader) space.giveUpUnsent();
    const parting = where === "here" ? app.putAway(space.tag) : app.leave(space.tag);
    parting.then(
      () => {
        onClose();
        tell(
          where === "here"
            ? `${name} goes from this device${losesUnsent ? "" : " as soon as everything in it is elsewhere"}.`
            : `You left ${name}.`,
        );
        const [next] = app.spaces.get();
        if (next !== undefined) go({ kind: "space", space: next.tag, list: undefined });
      },
      () => {
        setBusy(undefined);
        setFailed(true);
      },
    );
  };

  const end = () => {
    space.setEnding(true).then(onClose, () => setFailed(true));
  };

  return (
    <Dialog title={`Part with ${name}`} size="wide" onClose={onClose}>
      <div className="dialog-content">
        {awaited !== undefined && <p className="field-problem">{awaited}</p>}
        <section className="parting" aria-label="On this device">
          <div>
            <h3>Delete from this device</h3>
            <p className="parting-words">
              You stay a member, and your other devices keep it.{" "}
              {losesUnsent
                ? `You may only read here now, so ${counted(lost, "change")} of yours cannot be sent, and will be lost.`
                : "What you wrote here is sent first; until then it stays."}{" "}
              You can open the space on this device again, from the list of spaces, for as long as a
              relay or another device has it. If it is on no device that comes online, the relay
              lets go of its files after four weeks, and in a large space of its history too.
            </p>
          </div>
          <Button
            {...(losesUnsent && { look: "danger" })}
            isBusy={busy === "here"}
            isDisabled={busy !== undefined}
            onPress={() => part("here")}
          >
            Delete here
          </Button>
        </section>
        <section className="parting" aria-label="Everywhere">
          <div>
            <h3>Leave the space</h3>
            <p className="parting-words">
              {others.length === 0
                ? "You are the only member: nobody can open it any more then, you included. It goes from all your devices, and its relay keeps only what nobody can read."
                : "It goes from all your devices, with its private conversations. The others see that you left, and keep what you wrote; what the relay does not take from you, and what another device of yours has not sent yet, is lost. You can come back only if somebody invites you."}
              {others.length > 0 &&
                isLastOwner &&
                " You are the only owner: whoever has been here longest becomes one."}
            </p>
          </div>
          <Button
            look="danger"
            isBusy={busy === "everywhere"}
            isDisabled={busy !== undefined}
            onPress={() => part("everywhere")}
          >
            Leave
          </Button>
        </section>
        {role === "owner" && others.length > 0 && ending === undefined && (
          <section className="parting" aria-label="For everybody">
            <div>
              <h3>Delete for everybody</h3>
              <p className="parting-words">
                Everyone is told now, and their devices let go of it in seven days. Until then any
                owner can stop it, and people can export what they want to keep. The relay deletes
                its sealed copy some weeks later. What somebody has copied, or has on a device that
                stays away for more than five weeks, nobody can delete.
              </p>
            </div>
            <Button look="danger" isDisabled={busy !== undefined} onPress={end}>
              Delete for all
            </Button>
          </section>
        )}
        {failed && (
          <p className="field-problem" role="alert">
            That could not be saved on this device. Please try again.
          </p>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={() => show({ kind: "export" })}>
            Export it first
          </Button>
          <Button onPress={onClose} startsFocused>
            Stay
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
