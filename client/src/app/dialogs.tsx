/** Renders the dialog that an `Overlay` describes. Loaded lazily, after the first paint. */
import type { ReactNode } from "react";
import { BackupDialog } from "../views/devices/backup-dialog.tsx";
import { RecoveryWords } from "../views/devices/recovery-words.tsx";
import { SignOutDialog } from "../views/devices/sign-out-dialog.tsx";
import { PublishDialog } from "../views/notes/publish-dialog.tsx";
import { PrimaryOwnerDialog } from "../views/presence/primary-owner-dialog.tsx";
import { RemoveMemberDialog } from "../views/presence/managing.tsx";
import { ManualConnectDialog } from "../views/sync/manual-connect-dialog.tsx";
import { SpaceContext, useAppNavigation, type Overlay } from "../views/common/app-context.ts";
import { later } from "../ui/later.tsx";
import { DescribeChannelDialog, NewChannelDialog } from "../views/channels/channel-dialogs.tsx";
import { DayDialog } from "../views/channels/day-dialog.tsx";
import { ConverseDialog, LeaveDialog } from "../views/channels/conversation-dialogs.tsx";
import { FindDialog } from "../views/find/find-dialog.tsx";
import { ArchiveDialog } from "../views/channels/archive-dialog.tsx";
import { InviteDialog } from "../views/invites/invite-dialog.tsx";
import { InstallDialog } from "../views/devices/install-dialog.tsx";
import { SettingsDialog } from "../views/settings/settings-dialog.tsx";
import {
  MoveNoteDialog,
  NewFolderDialog,
  NoteIconDialog,
} from "../views/notes/tree/note-dialogs.tsx";
import { RetentionDialog } from "../views/channels/retention-dialog.tsx";
import { TokenDialog } from "../views/spaces/token-dialog.tsx";
import {
  JoinDialog,
  LinkDeviceDialog,
  NewSpaceDialog,
  ShortcutsDialog,
} from "../views/spaces/small-dialogs.tsx";
import { RemindDialog } from "../views/reminders/remind-dialog.tsx";
import { MessageTaskDialog } from "../views/tasks/message-task-dialog.tsx";
import { ForwardDialog } from "../views/chat/forward-dialog.tsx";
import { MemberCard } from "../views/presence/member-card.tsx";
import { SpaceProfileDialog } from "../views/spaces/space-profile-dialog.tsx";
import { type Backdrop, dialogSpace } from "./dialog-space.ts";
import { StorageDialog } from "../views/files/storage-dialog.tsx";
import { PdfDialog } from "../views/files/pdf/pdf-dialog.tsx";
import { DeviceStorageDialog } from "../views/settings/device-storage-dialog.tsx";
import { RelayStorageDialog } from "../views/files/relay-storage-dialog.tsx";
import { ActivityDialog } from "../views/notes/tree/activity-dialog.tsx";
import { PassphraseDialog } from "../views/lock/passphrase-dialog.tsx";
import { NewKeysDialog } from "../views/devices/new-keys-dialog.tsx";
import { RevokeDialog } from "../views/devices/revoke-dialog.tsx";
import { ProtectDialog } from "../views/devices/protect-dialog.tsx";
import { LeaveSpaceDialog } from "../views/spaces/leave-space.tsx";
import { MemberHistoryDialog } from "../views/presence/member-history.tsx";
import { BringBackDialog } from "../views/presence/bring-back-dialog.tsx";
import { RelayDialog } from "../views/sync/relay-dialog.tsx";
import { ShareNoteDialog } from "../views/notes/sharing/share-note-dialog.tsx";
import { CompareDialog, ComparedDialog } from "../views/safety/compare-dialog.tsx";
import {
  MoveNotesDialog,
  TagNotesDialog,
  TrashNotesDialog,
} from "../views/notes/selection/selection-dialogs.tsx";
import { CallDialog } from "../views/calls/lazy-calls.ts";

export { ShareDialog } from "../views/chat/share-dialog.tsx";

// These need large libraries.
const ChannelPictures = later(
  async () => (await import("../views/files/channel-pictures.tsx")).ChannelPictures,
);
const ImportDialog = later(
  async () => (await import("../views/import/import-dialog.tsx")).ImportDialog,
);
const SaveNoteDialog = later(
  async () => (await import("../views/export/save-note-dialog.tsx")).SaveNoteDialog,
);
const ExportDialog = later(
  async () => (await import("../views/export/export-dialog.tsx")).ExportDialog,
);

export interface DialogsProps {
  readonly overlay: Overlay;
  readonly onClose: () => void;
}

export function DialogInSpace({
  backdrop,
  ...dialog
}: DialogsProps & { readonly backdrop: Backdrop }): ReactNode {
  const { app } = useAppNavigation();
  return (
    <SpaceContext value={dialogSpace(app, dialog.overlay, backdrop)}>
      <Dialogs {...dialog} />
    </SpaceContext>
  );
}

/** Suspends while a dialog loads. */
function Dialogs({ overlay, onClose }: DialogsProps) {
  const { show } = useAppNavigation();
  switch (overlay.kind) {
    case "invite":
      return <InviteDialog onClose={onClose} />;
    case "forward":
      return <ForwardDialog place={overlay} onClose={onClose} />;
    case "message task":
      return <MessageTaskDialog place={overlay} onClose={onClose} />;
    case "remind":
      return <RemindDialog place={overlay} expiresMs={overlay.expiresMs} onClose={onClose} />;
    case "member":
      return <MemberCard id={overlay.member} onClose={onClose} />;
    case "space profile":
      return <SpaceProfileDialog onClose={onClose} />;
    case "member history":
      return <MemberHistoryDialog onClose={onClose} />;
    case "settings":
      return (
        <SettingsDialog
          section={overlay.section}
          onClose={onClose}
          onShortcuts={() => show({ kind: "shortcuts" })}
        />
      );
    case "pdf":
      return <PdfDialog file={overlay.file} onClose={onClose} />;
    case "pictures":
      return <ChannelPictures {...overlay} onClose={onClose} />;
    case "call":
      return <CallDialog onClose={onClose} />;
    case "storage":
      return <StorageDialog onClose={onClose} />;
    case "device storage":
      return <DeviceStorageDialog onClose={onClose} />;
    case "relay storage":
      return <RelayStorageDialog tag={overlay.space} onClose={onClose} />;
    case "export":
      return <ExportDialog conversation={overlay.conversation} onClose={onClose} />;
    case "part":
      return <LeaveSpaceDialog onClose={onClose} />;
    case "import":
      return <ImportDialog onClose={onClose} />;
    case "activity":
      return <ActivityDialog onClose={onClose} />;
    case "save note":
      return <SaveNoteDialog note={overlay.note} isShown={overlay.isShown} onClose={onClose} />;
    case "find":
      return <FindDialog typed={overlay.typed} onClose={onClose} />;
    case "shortcuts":
      return <ShortcutsDialog onClose={onClose} />;
    case "new space":
      return <NewSpaceDialog onClose={onClose} />;
    case "join":
      return <JoinDialog link={overlay.link} onClose={onClose} />;
    case "link device":
      return <LinkDeviceDialog link={overlay.link} onClose={onClose} />;
    case "sign out":
      return <SignOutDialog device={overlay.device} name={overlay.name} onClose={onClose} />;
    case "revoke device":
      return <RevokeDialog {...overlay} onClose={onClose} />;
    case "protect words":
      return <ProtectDialog onClose={onClose} />;
    case "new keys":
      return <NewKeysDialog onClose={onClose} />;
    case "backup":
      return <BackupDialog onClose={onClose} />;
    case "passphrase":
      return <PassphraseDialog onClose={onClose} />;
    case "install":
      return <InstallDialog onClose={onClose} />;
    case "recovery words":
      return <RecoveryWords onClose={onClose} />;
    case "new channel":
      return <NewChannelDialog onClose={onClose} />;
    case "new folder":
      return <NewFolderDialog parent={overlay.parent} onClose={onClose} />;
    case "share note":
      return <ShareNoteDialog note={overlay.note} onClose={onClose} />;
    case "move note":
      return <MoveNoteDialog note={overlay.note} onClose={onClose} />;
    case "move notes":
      return <MoveNotesDialog notes={overlay.notes} onClose={onClose} />;
    case "tag notes":
      return <TagNotesDialog notes={overlay.notes} onClose={onClose} />;
    case "trash notes":
      return <TrashNotesDialog notes={overlay.notes} onClose={onClose} />;
    case "export notes":
      return <ExportDialog notes={overlay.notes} onClose={onClose} />;
    case "note icon":
      return <NoteIconDialog note={overlay.note} onClose={onClose} />;
    case "channel":
      return <DescribeChannelDialog channel={overlay.channel} onClose={onClose} />;
    case "archive channel":
      return <ArchiveDialog {...overlay} onClose={onClose} />;
    case "stays":
      return <RetentionDialog channel={overlay.channel} onClose={onClose} />;
    case "converse":
      return <ConverseDialog conversation={overlay.conversation} onClose={onClose} />;
    case "leave":
      return <LeaveDialog conversation={overlay.conversation} onClose={onClose} />;
    case "primary owner":
      return <PrimaryOwnerDialog member={overlay.member} onClose={onClose} />;
    case "remove member":
      return <RemoveMemberDialog member={overlay.member} onClose={onClose} />;
    case "bring back":
      return <BringBackDialog {...overlay} onClose={onClose} />;
    case "day":
      return <DayDialog channel={overlay.channel} atMs={overlay.atMs} onClose={onClose} />;
    case "token":
      return <TokenDialog {...overlay} onClose={onClose} />;
    case "relay":
      return (
        <RelayDialog
          space={overlay.space}
          movedTo={overlay.relay}
          Backup={BackupDialog}
          onClose={onClose}
        />
      );
    case "by hand":
      return <ManualConnectDialog tag={overlay.space} given={overlay.code} onClose={onClose} />;
    case "compare":
      return <CompareDialog member={overlay.member} onClose={onClose} />;
    case "compared":
      return <ComparedDialog link={overlay.link} onClose={onClose} />;
    case "publish":
      return <PublishDialog note={overlay.note} onClose={onClose} />;
  }
}
