/** Chooses where to forward a message. A private or disappearing message needs a separate confirmation. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import { forward } from "../../runtime/api/forward.ts";
import { Choice, Switch } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { CopyActions, copyWarning } from "./copy-form.tsx";
import { type Destination, destinationsIn } from "./destinations.ts";
import { excerpt } from "./message-quote.tsx";
import {
  MessageDialog,
  type MessageDialogProps,
  type MessageFormProps,
} from "./message-dialog.tsx";
import "./share-dialog.css";

export function ForwardDialog(props: MessageDialogProps): ReactNode {
  return <MessageDialog {...props} title={t("Forward message")} form={ForwardForm} />;
}

const problems = {
  "too long": t("This message is too long to forward. Send a link to it instead."),
  "file missing": t(
    "An attachment could not be downloaded, so nothing was sent. Try again when you are online.",
  ),
  failed: t("The message could not be forwarded. Try again."),
} as const;

function ForwardForm({ place, from, message, onClose }: MessageFormProps): ReactNode {
  const { app, go } = useAppNavigation();
  const [destinations] = useState(() => destinationsIn(app));
  const [chosen, setChosen] = useState<Destination>();
  const [isConfirmed, setConfirmed] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const warning = copyWarning(
    { place, from, message },
    {
      audience: from.within !== undefined && t("This message is from a private conversation."),
      expiry: t("A forwarded copy does not disappear with the original."),
    },
  );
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
    showNotice(t("Forwarded to {channel}.", { channel: label }), {
      label: t("View"),
      run: () => go({ kind: "channel", space, channel }),
    });
  };

  return (
    <Form className="dialog-content" onSubmit={() => void send()}>
      <p className="panel-quiet shared-content" dir="auto">
        <bdi className="row-author">{message.authorName}</bdi>
        {"\n"}
        {[excerpt(message.text), ...message.files.map(({ name }) => fileLabel(name))]
          .join("\n")
          .trim()}
      </p>
      {destinations.length === 0 ? (
        <FormError>{t("There is no channel that you can write to.")}</FormError>
      ) : (
        <Choice<string>
          label={t("Forward to")}
          value={chosen?.value ?? ""}
          options={[{ value: "", label: t("Choose a channel or conversation") }, ...destinations]}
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
          {t("Share it with {channel} anyway", { channel: chosen.label })}
        </Switch>
      )}
      {isBusy && message.files.length > 0 && (
        <output className="text-caption">{t("Copying attachments…")}</output>
      )}
      <CopyActions problem={problem} isBusy={isBusy} isReady={isReady} onClose={onClose}>
        {t("Forward")}
      </CopyActions>
    </Form>
  );
}
