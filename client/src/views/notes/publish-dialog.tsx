/**
 * The dialog for publishing a note to external Yjs editors. It explains the consequences before
 * anything leaves the space. Afterwards it shows the address, which device syncs the copy, and how
 * to stop.
 */
import { useCallback, useState } from "react";
import { Copy, Globe } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { PublishedNote, RoomAddress, RoomOffer } from "../../runtime/notes/api.ts";
import { useSpace } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { TextField } from "../../ui/field.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useLate, useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { Shape } from "../../ui/shape.tsx";
import { useOpen } from "../../ui/use-open.ts";
import { connectionExample, publishingStatus } from "./publishing-status.ts";
import { Form } from "../../ui/form.tsx";
import { DoneAction, SubmitAction } from "../../ui/dialog-actions.tsx";
import "./publish-dialog.css";

export interface PublishDialogProps {
  readonly note: DocumentId;
  readonly onClose: () => void;
}

const notSaved = t("That could not be saved. Please try again.");

export function PublishDialog({ note, onClose }: PublishDialogProps) {
  const published = useObservable(useSpace().catalog.notes).find(
    ({ id }) => id === note,
  )?.published;
  const [stopping, setStopping] = useState(false);
  if (published === undefined) {
    return (
      <Dialog title={t("Publish to other apps")} size="wide" onClose={onClose}>
        <Offer note={note} />
      </Dialog>
    );
  }
  return stopping ? (
    <Dialog title={t("Stop publishing")} size="wide" onClose={onClose}>
      <Stop note={note} onBack={() => setStopping(false)} onClose={onClose} />
    </Dialog>
  ) : (
    <Dialog title={t("Published without encryption")} size="wide" onClose={onClose}>
      <Published
        note={note}
        published={published}
        onStop={() => setStopping(true)}
        onClose={onClose}
      />
    </Dialog>
  );
}

const keep = () => {};

function Offer({ note }: { readonly note: DocumentId }) {
  const { publishing } = useSpace();
  const [asked, setAsked] = useState(0);
  // oxlint-disable-next-line react/exhaustive-deps -- `asked` is what asks again
  const ask = useCallback(() => publishing.offer(), [publishing, asked]);
  const answer = useOpen<RoomOffer>(ask, keep);
  const late = useLate();
  const offer = answer.kind === "open" ? answer.value : undefined;
  switch (offer) {
    case undefined:
      return <p className="dialog-content publish-wait">{late && t("Contacting the relay …")}</p>;
    case "off":
      return (
        <div className="dialog-content">
          <p>{t("This note cannot be published because Yjs rooms are disabled on this relay.")}</p>
          <p className="text-aside">
            {rich(
              "The relay’s operator can enable them with <code>SKEIN_YJS=token</code> (token required) or <code>SKEIN_YJS=open</code> (open to everyone).",
              { code: <code dir="ltr" /> },
            )}
          </p>
        </div>
      );
    case "unreachable":
      return (
        <div className="dialog-content">
          <p>
            {t(
              "Publishing needs the relay, which cannot be reached. Try again when you are connected.",
            )}
          </p>
          <div className="dialog-actions">
            <Button look="primary" startsFocused onPress={() => setAsked((count) => count + 1)}>
              {t("Try again")}
            </Button>
          </div>
        </div>
      );
    case "token":
    case "open":
      return <Consent note={note} needsToken={offer === "token"} />;
  }
}

function Consent({
  note,
  needsToken,
}: {
  readonly note: DocumentId;
  readonly needsToken: boolean;
}) {
  const { publishing } = useSpace();
  const [token, setToken] = useState("");
  const [busy, setBusy] = useState(false);
  const isReady = !needsToken || token.trim() !== "";
  return (
    <Form
      className="dialog-content"
      onSubmit={() => {
        if (!isReady || busy) return;
        setBusy(true);
        const publish = publishing.publish(note, needsToken ? token.trim() : undefined);
        attempt(
          publish.finally(() => setBusy(false)),
          notSaved,
        );
      }}
    >
      <p>{t("Publishing lets people edit this note in other apps that support Yjs.")}</p>
      <div className="publish-warning">
        <p>
          <b>{t("The published copy is not encrypted.")}</b>{" "}
          {t("The relay and anyone with the address can read it.")}
        </p>
        <p>
          {t(
            "Anyone with the address can also edit this note for everyone, even if they are not a member.",
          )}
        </p>
        <p>{t("Editors can see the address. Publishing stops when one of them loses access.")}</p>
      </div>
      <p className="text-aside">
        {t("The title, attached files, other notes and channels stay encrypted.")}
      </p>
      {needsToken && (
        <TextField
          label={t("Relay token")}
          value={token}
          onChange={setToken}
          maxLength={500}
          startsFocused
          hint={t(
            "Ask the relay’s operator. The token opens every Yjs room on the relay, and everyone in this space will see it.",
          )}
        />
      )}
      <SubmitAction
        icon={<Globe aria-hidden />}
        isDisabled={!isReady}
        isBusy={busy}
        startsFocused={!needsToken}
      >
        {t("Publish without encryption")}
      </SubmitAction>
    </Form>
  );
}

interface PublishedProps {
  readonly note: DocumentId;
  readonly published: PublishedNote;
  readonly onStop: () => void;
  readonly onClose: () => void;
}

function Published({ note, published, onStop, onClose }: PublishedProps) {
  const space = useSpace();
  const { publishing } = space;
  const mayWrite = useMayWrite();
  const members = useObservable(space.members);
  const bridge = useObservable(publishing.bridges).get(note);
  const { glyph, words, needsPerson } = publishingStatus(published, bridge, members);
  const isOurs = members.some(({ devices }) =>
    devices.some(({ replica, isThis }) => isThis && replica === published.by),
  );
  const state = (
    <output className="publish-state">
      <Shape of={glyph} />
      {words}
    </output>
  );
  if (!mayWrite) {
    return (
      <div className="dialog-content">
        {state}
        <p>
          {t("Only editors can see the address, because anyone who has it can edit this note.")}
        </p>
        <DoneAction onPress={onClose} />
      </div>
    );
  }
  const { address } = published;
  const howTo = connectionExample(address);
  return (
    <div className="dialog-content">
      {state}
      {bridge?.kind === "asking" && (
        <div className="publish-warning">
          <p>
            {t(
              "This may be deliberate, or an editor may have dropped task lists, tables or links that it does not support. Syncing with the copy is paused until you choose.",
            )}
          </p>
          <div className="publish-actions">
            <Button look="primary" onPress={() => publishing.settle(note, "put back")}>
              {t("Restore it in the copy")}
            </Button>
            <Button onPress={() => publishing.settle(note, "take out")}>
              {t("Delete it from the note too")}
            </Button>
          </div>
        </div>
      )}
      {needsPerson && !isOurs && (
        <div>
          <Button onPress={() => attempt(publishing.takeOver(note), notSaved)}>
            {t("Publish from this device")}
          </Button>
        </div>
      )}
      <dl className="publish-address">
        <Part name={t("Server")} value={address.server} />
        <Part name={t("Room")} value={address.room} />
        {address.token !== undefined && <Part name={t("Token")} value={address.token} />}
        <Part name={t("Field")} value="default" />
      </dl>
      <p className="text-aside">
        <b>{t("Not encrypted.")}</b> {t("Anyone with this address can read and edit this note.")}
      </p>
      <Disclosure label={t("Example for y-websocket")}>
        <pre className="publish-how" dir="ltr">
          {howTo}
        </pre>
        <Button
          size="small"
          icon={<Copy aria-hidden />}
          onPress={() => copyShown(howTo, t("The code was copied."))}
        >
          {t("Copy the code")}
        </Button>
      </Disclosure>
      <div className="dialog-actions">
        <Button look="danger" onPress={onStop}>
          {t("Stop publishing")}
        </Button>
        <Button
          look={bridge?.kind === "asking" ? "plain" : "primary"}
          startsFocused
          icon={<Copy aria-hidden />}
          onPress={() => copyShown(addressText(address), t("The address was copied."))}
        >
          {t("Copy the address")}
        </Button>
      </div>
    </div>
  );
}

function Part({ name, value }: { readonly name: string; readonly value: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd dir="ltr">{value}</dd>
    </div>
  );
}

const addressText = ({ server, room, token }: RoomAddress): string =>
  [
    `${t("Server")}: ${server}`,
    `${t("Room")}: ${room}`,
    ...(token === undefined ? [] : [`${t("Token")}: ${token}`]),
    `${t("Field")}: default`,
  ].join("\n");

interface StopProps {
  readonly note: DocumentId;
  readonly onBack: () => void;
  readonly onClose: () => void;
}

function Stop({ note, onBack, onClose }: StopProps) {
  const { publishing } = useSpace();
  return (
    <div className="dialog-content">
      <p>{t("The note stays in this space and stops syncing with the published copy.")}</p>
      <p>
        {t(
          "The copy on the relay is emptied. Edits that have not reached the note become a private note.",
        )}
      </p>
      <div className="dialog-actions">
        <Button look="quiet" onPress={onBack}>
          {t("Back")}
        </Button>
        <Button
          look="danger"
          startsFocused
          onPress={() => {
            onClose();
            attempt(publishing.stop(note), notSaved);
          }}
        >
          {t("Stop publishing")}
        </Button>
      </div>
    </div>
  );
}
