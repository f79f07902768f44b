/** Dialogs to create a channel and to edit its name and topic. */
import { useState, type ReactNode } from "react";
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { foldedName } from "../../model/chat/channel-names.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Switch, TextField } from "../../ui/field.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { MemberPicker } from "./member-picker.tsx";
import { SpaceHint } from "./space-hint.tsx";
import { Form } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { SubmitAction } from "../../ui/dialog-actions.tsx";

interface CloseProps {
  readonly onClose: () => void;
}

const notSaved = t("The channel could not be saved. Please try again.");

export function NewChannelDialog({ onClose }: CloseProps) {
  const space = useSpace();
  const { app, go } = useAppNavigation();
  // Kept with the name, so that a private channel does not become public when its form is reopened.
  const audience = useFormDraft(`new-channel-audience/${space.tag}`, {
    isPrivate: false,
    chosen: new Set() as ReadonlySet<MemberId>,
  });
  const { isPrivate, chosen } = audience.values;
  const create = async (name: string, topic: string): Promise<[SpaceTag, DocumentId]> => {
    if (!isPrivate) return [space.tag, await space.catalog.createChannel(name, topic || undefined)];
    const tag = await app.conversations.start(space.tag, {
      kind: "private",
      name,
      others: [...chosen],
    });
    const opened = app.space(tag);
    const channel = opened?.chat.channels.get().find(({ general }) => general)?.id;
    // Untranslated: for developers.
    if (opened === undefined || channel === undefined)
      throw new Error(`The new conversation ${tag} could not be opened.`);
    if (topic !== "") await opened.chat.describe(channel, { topic });
    return [tag, channel];
  };
  return (
    <Dialog title={t("New channel")} onClose={onClose}>
      <ChannelForm
        draftKey={`new-channel/${space.tag}`}
        name=""
        topic=""
        isPublic={!isPrivate}
        submit={t("Create channel")}
        onSubmit={async (name, topic) => {
          const [tag, channel] = await create(name, topic);
          audience.discard();
          onClose();
          go({ kind: "channel", space: tag, channel });
        }}
      >
        <Switch isOn={isPrivate} onChange={(isOn) => audience.change({ isPrivate: isOn })}>
          {t("Make private")}
        </Switch>
        {isPrivate && (
          <MemberPicker
            label={t("Who else can read it")}
            chosen={chosen}
            onChange={(next) => audience.change({ chosen: next })}
          />
        )}
        <SpaceHint />
      </ChannelForm>
    </Dialog>
  );
}

/** A direct conversation is named after its members, so only its topic can be edited. */
export function DescribeChannelDialog({
  channel,
  onClose,
}: CloseProps & { readonly channel: DocumentId }) {
  const space = useSpace();
  const isDirect = useObservable(space.conversation)?.kind === "direct";
  // The values at opening. Only edited fields are saved, so concurrent changes survive.
  const [row] = useState(() => space.chat.channels.get().find(({ id }) => id === channel));
  if (row === undefined) return null;
  const { name: before, topic: topicBefore = "" } = row;
  return (
    <Dialog
      title={isDirect ? t("Topic with {name}", { name: before }) : t("Name and topic")}
      onClose={onClose}
    >
      <ChannelForm
        draftKey={`channel/${channel}`}
        name={before}
        isNamed={!isDirect}
        isPublic={space.within === undefined}
        topic={topicBefore}
        submit={t("Save")}
        onSubmit={async (name, topic) => {
          await space.chat.describe(channel, {
            ...(name !== before && !isDirect && { name }),
            ...(topic !== topicBefore && { topic }),
          });
          onClose();
        }}
      />
    </Dialog>
  );
}

interface ChannelFormProps {
  readonly draftKey: string;
  readonly name: string;
  readonly isNamed?: boolean;
  /** Whether the channel is public, in which case its name must be unique in the space. */
  readonly isPublic: boolean;
  readonly topic: string;
  readonly submit: string;
  readonly children?: ReactNode;
  readonly onSubmit: (name: string, topic: string) => Promise<void>;
}

function ChannelForm({
  draftKey,
  name: before,
  isNamed = true,
  isPublic,
  topic: topicBefore,
  submit,
  children,
  onSubmit,
}: ChannelFormProps) {
  const draft = useFormDraft(draftKey, { name: before, topic: topicBefore });
  const { name, topic } = draft.values;
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const trimmed = name.trim().replace(/^#+\s*/u, "");
  const channels = useObservable(useSpace().chat.channels);
  return (
    <Form
      className="dialog-content"
      onSubmit={() => {
        if (trimmed === "" || busy) return;
        const isOther = isPublic && foldedName(trimmed) !== foldedName(before);
        const same = isOther
          ? channels.find((each) => foldedName(each.name) === foldedName(trimmed))
          : undefined;
        if (same !== undefined) {
          return setProblem(
            isArchivedOrLeft(same)
              ? t("{channel} already exists, under Archived.", { channel: `#${same.name}` })
              : t("{channel} already exists.", { channel: `#${same.name}` }),
          );
        }
        setBusy(true);
        onSubmit(trimmed, topic.trim()).then(draft.discard, () => {
          setBusy(false);
          setProblem(notSaved);
        });
      }}
    >
      {isNamed && (
        <TextField
          label={t("Name")}
          value={name}
          onChange={(next) => {
            draft.change({ name: next });
            setProblem(undefined);
          }}
          placeholder={t("plans", { context: "example of a channel name" })}
          maxLength={60}
          startsFocused
          problem={problem}
        />
      )}
      <TextField
        label={t("Topic")}
        value={topic}
        onChange={(next) => draft.change({ topic: next })}
        hint={t("What is this channel about? Optional.")}
        maxLength={250}
        startsFocused={!isNamed}
        {...(!isNamed && { problem })}
        spellCheck
      />
      {children}
      <SubmitAction isDisabled={trimmed === ""} isBusy={busy}>
        {submit}
      </SubmitAction>
    </Form>
  );
}
