/** How long what is written in a channel from now on stays. */
import { useState } from "react";
import { expiryDaysMax } from "@skein/shared/crdt/op/expiry.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { daysWords } from "../common/stays-words.ts";
import { useSpace } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, TextField } from "../../ui/field.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { isLedByPointer } from "../../ui/pointer.ts";

const offered = [0, 1, 7, 30, 90];
const own = "own";

const forEverHint =
  "Choose a number of days to have them disappear for everybody. What was written to disappear does so whatever you choose now.";
const daysHint =
  "Then they are gone from everybody’s devices, with their files, and from the relay: whoever was away all that time never sees them. Until then, whoever joins later, or on a new device, may see only the latest of them. What was written before stays as it is. Nothing keeps people from copying a message while it is there.";

export interface StaysDialogProps {
  readonly channel: DocumentId;
  readonly onClose: () => void;
}

export function StaysDialog({ channel, onClose }: StaysDialogProps) {
  const space = useSpace();
  const [before] = useState(
    () => space.channels.get().find(({ id }) => id === channel)?.stays?.days ?? 0,
  );
  const [isFromHint] = useState(() => document.activeElement?.matches(".stays-hint") === true);
  const [choice, setChoice] = useState(offered.includes(before) ? `${before}` : own);
  const [typed, setTyped] = useState(`${before || 14}`);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const days = Number(choice === own ? typed.trim() : choice);
  const isDays = Number.isInteger(days) && days <= expiryDaysMax && (days > 0 || choice !== own);
  const save = () => {
    if (busy) return;
    if (!isDays) return setProblem(`A whole number of days, from 1 to ${expiryDaysMax}.`);
    if (days === before) return onClose();
    setBusy(true);
    const saved = () => {
      onClose();
      // The button beside the composer goes with what it said: the focus cannot return there.
      if (isFromHint && days === 0 && !isLedByPointer()) {
        focusWhenFree(() => document.querySelector(".composer-field"));
      }
    };
    space.setStays(channel, days).then(saved, () => {
      setBusy(false);
      setProblem("That could not be saved. Please try again.");
    });
  };
  return (
    <Dialog title="Disappearing messages" onClose={onClose}>
      <form
        className="dialog-content"
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <Choice
          label="New messages stay"
          value={choice}
          options={[
            ...offered.map((each) => ({ value: `${each}`, label: daysWords(each) })),
            { value: own, label: "Another number of days" },
          ]}
          onChange={(next) => {
            setChoice(next);
            setProblem(undefined);
          }}
        />
        {choice === own && (
          <TextField
            label="Days"
            value={typed}
            onChange={(next) => {
              setTyped(next);
              setProblem(undefined);
            }}
            maxLength={4}
            startsFocused
            problem={problem}
          />
        )}
        <p className="field-hint">{choice === "0" ? forEverHint : daysHint}</p>
        {choice !== own && problem !== undefined && (
          <p className="field-problem" role="alert">
            {problem}
          </p>
        )}
        <div className="dialog-actions">
          <Button submits look="primary" isBusy={busy}>
            Save
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
