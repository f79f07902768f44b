/** Chooses where to forward a message. A private or disappearing message needs a separate confirmation. */
import { type ReactNode, useCallback, useEffect, useRef, useState } from "react";
import { plainName } from "../../model/files/file-words.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";
import type { Message, OpenThread } from "../../runtime/api/chat.ts";
import { forward } from "../../runtime/api/forward.ts";
import type { Space } from "../../runtime/api/space.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { tell } from "../../ui/notices.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useWays } from "../common/app-context.ts";
import { type Destination, destinationsIn } from "./destinations.ts";
import { excerpt } from "./message-quote.tsx";
import "./share-dialog.css";

interface ForwardDialogProps {
  readonly place: MessagePlace;
  readonly onClose: () => void;
}

const close = (thread: OpenThread | undefined): void => thread?.close();

export function ForwardDialog({ place, onClose }: ForwardDialogProps): ReactNode {
  const from = useWays().app.space(place.space);
  // The thread is live, so a message that is deleted or expires meanwhile is not forwarded.
  const open = useCallback(
    async () => from?.openThread(place.channel, place.message),
    [from, place],
  );
  const opening = useOpen(open, close);
  const thread = opening.kind === "open" ? opening.value : undefined;
  const message = useMaybeObservable(thread?.messages)?.find(
    ({ key, isDeleted }) => !isDeleted && thread?.nameOf(key) === place.message,
  );
  if (opening.kind === "opening") return null;
  return (
    <Dialog title="Forward message" onClose={onClose}>
      {from && message ? (
        <ForwardForm place={place} from={from} message={message} onClose={onClose} />
      ) : (
        <p className="dialog-content">This message is no longer available.</p>
      )}
    </Dialog>
  );
}

const problems = {
  "too long": "This message is too long to forward. Send a link to it instead.",
  "file missing":
    "An attachment could not be downloaded, so nothing was sent. Try again when you are online.",
  failed: "The message could not be forwarded. Try again.",
} as const;

interface ForwardFormProps extends ForwardDialogProps {
  readonly from: Space;
  readonly message: Message;
}

function ForwardForm({ place, from, message, onClose }: ForwardFormProps): ReactNode {
  const { app, go } = useWays();
  const [destinations] = useState(() => destinationsIn(app));
  const [chosen, setChosen] = useState<Destination>();
  const [isConfirmed, setConfirmed] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const source = from.channels.get().find(({ id }) => id === place.channel);
  const warning = [
    from.within !== undefined && "This message is from a private conversation.",
    (message.expiresMs !== undefined || Boolean(source?.stays?.days)) &&
      "A forwarded copy does not disappear with the original.",
  ]
    .filter(Boolean)
    .join(" ");
  const isReady = chosen !== undefined && (warning === "" || isConfirmed);

  const send = async (): Promise<void> => {
    if (!isReady || isBusy) return;
    const { space, value: channel, label } = chosen;
    const to = app.space(space);
    if (to === undefined) return setProblem(problems.failed);
    running.current = new AbortController();
    const { signal } = running.current;
    setBusy(true);
    setProblem(undefined);
    const result = await forward({ from, message, to, channel, signal }).catch(
      () => "failed" as const,
    );
    setBusy(false);
    if (result !== "posted") return setProblem(problems[result]);
    if (!signal.aborted) onClose();
    tell(`Forwarded to ${label}.`, {
      label: "View",
      run: () => go({ kind: "channel", space, channel }),
    });
  };

  return (
    <Form className="dialog-content" onSubmit={() => void send()}>
      <p className="panel-quiet shared-content" dir="auto">
        <bdi className="row-author">{message.authorName}</bdi>
        {"\n"}
        {[excerpt(message.text), ...message.files.map(({ name }) => plainName(name))]
          .join("\n")
          .trim()}
      </p>
      {destinations.length === 0 ? (
        <FormError>There is no channel that you can write to.</FormError>
      ) : (
        <Choice<string>
          label="Forward to"
          value={chosen?.value ?? ""}
          options={[{ value: "", label: "Choose a channel or conversation" }, ...destinations]}
          onChange={(id) => {
            if (isBusy) return;
            setChosen(destinations.find(({ value }) => value === id));
            setConfirmed(false);
          }}
        />
      )}
      {warning !== "" && <p className="shared-warning">{warning}</p>}
      {warning !== "" && chosen && (
        <Switch isOn={isConfirmed} onChange={setConfirmed}>
          Share it with <bdi>{chosen.label}</bdi> anyway
        </Switch>
      )}
      {isBusy && message.files.length > 0 && (
        <output className="text-caption">Copying attachments…</output>
      )}
      <FormError>{problem}</FormError>
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          Cancel
        </Button>
        <Button submits look="primary" isBusy={isBusy} isDisabled={!isReady}>
          Forward
        </Button>
      </div>
    </Form>
  );
}
