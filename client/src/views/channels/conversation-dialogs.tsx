/** Dialogs to start a conversation, add members to one, and leave one. */
import { useState } from "react";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { chatListPlace } from "../common/chat-list-place.ts";
import { focusChannels } from "./focus-channels.ts";
import { MemberPicker } from "./member-picker.tsx";
import { SpaceHint } from "./space-hint.tsx";
import { Form } from "../../ui/form.tsx";
import { SubmitAction } from "../../ui/dialog-actions.tsx";
import { SharingRefused } from "../../runtime/audiences/sharing-api.ts";
import { useAction } from "../../ui/use-action.ts";
import { useBlocked } from "../common/moderating.tsx";
import { formatNames } from "../../language/formatting.ts";
import { shownTitle } from "../../model/note/note-labels.ts";

interface CloseProps {
  readonly onClose: () => void;
}

/** Starts a direct conversation, or adds members to `conversation` if it is given. */
export function ConverseDialog({
  conversation,
  onClose,
}: CloseProps & { readonly conversation: SpaceTag | undefined }) {
  const { app, go } = useAppNavigation();
  const space = useSpace();
  const [chosen, setChosen] = useState<ReadonlySet<MemberId>>(new Set());
  const known = useObservable(space.conversations.rows).find((row) => row.space === conversation);
  const removed = useMaybeObservable(known && app.space(known.space)?.people.removed) ?? [];
  const notes = useMaybeObservable(known && app.space(known.space)?.catalog.notes) ?? [];
  const titles = notes.map(
    ({ title, trashed }) =>
      t("“{name}”", { name: shownTitle(title) }) + (trashed ? ` ${t("(in the trash)")}` : ""),
  );
  const former = [...(known?.gone ?? []), ...removed.map(({ id }) => id)];
  const blocked = useBlocked(space);
  const isBlocked =
    known === undefined && chosen.size > 0 && [...chosen].every((id) => blocked.has(id));
  const submit = async () => {
    const others = [...chosen];
    if (known === undefined) {
      const tag = await app.conversations.start(space.tag, { kind: "direct", others });
      const channel = app
        .space(tag)
        ?.chat.channels.get()
        .find(({ general }) => general)?.id;
      onClose();
      if (channel !== undefined) go({ kind: "channel", space: tag, channel });
    } else {
      await app.space(known.space)?.people.admit(others);
      onClose();
    }
  };
  const { busy, failed, run } = useAction(submit);
  return (
    <Dialog
      title={
        known === undefined ? t("New conversation") : t("Add to {channel}", { channel: known.name })
      }
      onClose={onClose}
    >
      <Form
        className="dialog-content"
        onSubmit={() => {
          if (chosen.size !== 0 && !isBlocked) run();
        }}
      >
        <SpaceHint />
        <MemberPicker
          label={known === undefined ? t("Chat with") : t("Members")}
          chosen={chosen}
          onChange={setChosen}
          {...(known && { without: new Set(known.others.map(({ id }) => id)) })}
          startsFocused
        />
        <p className="field-hint">
          {known === undefined
            ? t("Only the people you choose can read it. The server and other members cannot.")
            : t("They will see the full message history.")}
          {former.some((id) => chosen.has(id)) &&
            ` ${t("Former members rejoin when they next open an up-to-date Skein.")}`}
        </p>
        {notes.length > 0 && (
          <p>
            {t(
              "They will also see {count, plural, one {# note} other {# notes}}, with history and comments: {titles}.",
              { count: notes.length, titles: formatNames(titles, 20) },
            )}
          </p>
        )}
        {failed && (
          <p className="field-problem">
            {t("That could not be saved on this device. Please try again.")}
          </p>
        )}
        {isBlocked && (
          <p className="field-problem">
            {t("You blocked them. Unblock them in Members to write to them.")}
          </p>
        )}
        <SubmitAction isDisabled={chosen.size === 0 || isBlocked} isBusy={busy}>
          {known === undefined ? t("Start conversation") : t("Add")}
        </SubmitAction>
      </Form>
    </Dialog>
  );
}

export function LeaveDialog({
  conversation,
  onClose,
}: CloseProps & { readonly conversation: SpaceTag }) {
  const { app, go } = useAppNavigation();
  const space = useSpace();
  const listed = useObservable(space.conversations.rows).find(
    (each) => each.space === conversation,
  );
  // Remember the row, because leaving removes it from the list before the dialog closes.
  const [opened] = useState(listed);
  const row = listed ?? opened;
  const isLoading = useMaybeObservable(app.space(conversation)?.isLoaded) === false;
  const noteCount = (row?.parts ?? [{ space: conversation }]).flatMap(
    (part) => app.space(part.space)?.catalog.notes.get() ?? [],
  ).length;
  const { busy, failed, error, run } = useAction(async () => {
    for (const part of row?.parts ?? [{ space: conversation }]) await app.leave(part.space);
    onClose();
    go(chatListPlace(app, space.tag));
    focusChannels(conversation);
  });
  return (
    <Dialog
      title={
        row?.kind === "direct"
          ? t("Leave the conversation?")
          : row
            ? t("Leave {name}?", { name: row.name })
            : t("Leave this conversation?")
      }
      onClose={onClose}
    >
      <div className="dialog-content">
        {isLoading ? (
          <p>{t("Loading the members…")}</p>
        ) : row?.others.length === 0 ? (
          <p>
            {t(
              "You are the only member. All messages will be permanently deleted from all your devices. To keep them, choose Export in its menu first.",
            )}
          </p>
        ) : (
          <p>
            {t(
              "You will stop receiving its messages, and it will be deleted from all your devices once your departure has synced. Others keep what you wrote. Another device with unsent changes asks you first. A remaining member can add you again.",
            )}
          </p>
        )}
        {noteCount > 0 && (
          <p>
            {t("You will also lose its {count, plural, one {# note} other {# notes}}.", {
              count: noteCount,
            })}
          </p>
        )}
        {failed && (
          <p className="field-problem">
            {error instanceof SharingRefused
              ? error.message
              : t("That could not be saved on this device. Please try again.")}
          </p>
        )}
        <div className="dialog-actions">
          <Button onPress={onClose}>{t("Cancel")}</Button>
          <Button look="danger" isBusy={busy} isDisabled={isLoading} onPress={run}>
            {t("Leave")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
