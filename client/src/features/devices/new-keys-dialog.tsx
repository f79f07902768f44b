/**
 * For a person whose keys somebody else has: what shuts that one out of each space, and how this device begins anew
 * (docs/design/devices.md).
 */
import { useState } from "react";
import type { Space } from "../../runtime/api/space.ts";
import { useWays } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { stepsWords, talksWords, type WayOut, wayOutWords } from "./new-keys-words.ts";
import "./new-keys-dialog.css";

export function NewKeysDialog({ onClose }: { readonly onClose: () => void }) {
  const { app } = useWays();
  const spaces = useObservable(app.spaces).flatMap(({ tag }) => app.space(tag) ?? []);
  const away = useObservable(app.away);
  const [state, setState] = useState<"reading" | "asking" | "busy" | "failed">("reading");
  const copy = async () => {
    const isCopied = await copyText(stepsWords(spaces.flatMap((space) => wayOutOf(space) ?? [])));
    tell(isCopied ? "The steps are copied." : "The steps could not be copied.");
  };
  const erase = () => {
    if (state === "reading") return setState("asking");
    setState("busy");
    app.lock.erase().catch(() => setState("failed"));
  };
  return (
    <Dialog title="Begin with new keys" size="wide" onClose={onClose}>
      <div className="dialog-content">
        <p>
          Whoever has opened a device of yours, or has your recovery words or a backup with its
          passphrase, can read and write as you. Your keys cannot be taken from them. You can leave
          those keys behind, and go on with new ones. What they have seen stays with them.
        </p>
        <h3 className="new-keys-step">1. In each space, as soon as you can</h3>
        <ul className="new-keys-spaces">
          {spaces.map((space) => (
            <Way key={space.tag} space={space} />
          ))}
          {away.map(({ tag, name }) => (
            <li key={tag}>
              <p>
                <bdi className="new-keys-space">{name}</bdi> It is not on this device. Open it again
                from the list of spaces, and look here once more.
              </p>
            </li>
          ))}
        </ul>
        <p>{talksWords}</p>
        <h3 className="new-keys-step">2. Then make new keys</h3>
        <p>
          Sign out your other devices, and erase this one. Give your name again, and you are
          somebody new: join by the new links, write down your new recovery words, and link your
          other devices anew. Your old words and backups lead to the old keys.
        </p>
        {state !== "reading" && (
          <p className="field-problem" role="alert">
            {state === "failed"
              ? "This device could not be erased. Please try again."
              : "Everything on this device goes, with these steps and what you have not sent yet. Have you exported what you need?"}
          </p>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={() => void copy()}>
            Copy the steps
          </Button>
          <Button onPress={onClose}>Not now</Button>
          <Button look="danger" isBusy={state === "busy"} onPress={erase}>
            {state === "reading" ? "Erase this device …" : "Erase and begin anew"}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

/** Undefined where this person was removed already. */
function wayOutOf({ name, removers, members }: Space): WayOut | undefined {
  const names = removers.get();
  return names && { space: name.get(), removers: names, isAlone: members.get().length < 2 };
}

function Way({ space }: { readonly space: Space }) {
  const { go, show } = useWays();
  const name = useObservable(space.name);
  useObservable(space.removers);
  useObservable(space.members);
  const way = wayOutOf(space);
  const exportIt = () => {
    go({ kind: "space", space: space.tag, list: undefined });
    show({ kind: "export" });
  };
  return (
    <li>
      <p>
        <bdi className="new-keys-space">{name}</bdi>{" "}
        {way === undefined ? "Your keys were removed here. Ask for a new link." : wayOutWords(way)}
      </p>
      {way?.removers.length === 0 && (
        <Button size="small" label={`Export ${name}`} onPress={exportIt}>
          Export
        </Button>
      )}
    </li>
  );
}
