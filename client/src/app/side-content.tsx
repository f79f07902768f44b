/** The right side, a sheet where there is no room beside: none of it is needed before somebody opens it. */
import { MessageInfoPanel } from "../features/chat/message-info.tsx";
import { ThreadPanel } from "../features/chat/thread-panel.tsx";
import { MembersPanel } from "../features/presence/members-panel.tsx";
import { SyncPanel } from "../features/sync/sync-panel.tsx";
import { type Side, useWays } from "../features/common/app-context.ts";
import { Dialog } from "../ui/dialog.tsx";
import { later, Meanwhile } from "../ui/later.tsx";
import { sideTitle } from "./side-title.ts";
import "./side-content.css";

const FilesPanel = later(
  async () => (await import("../features/files/files-panel.tsx")).FilesPanel,
);
const CommentsPanel = later(
  async () => (await import("../features/comments/comments-panel.tsx")).CommentsPanel,
);
const MentionsPanel = later(
  async () => (await import("../features/mentions/mentions-panel.tsx")).MentionsPanel,
);
const HistoryPanel = later(
  async () => (await import("../features/history/history-panel.tsx")).HistoryPanel,
);

export function SideSheet({ side }: { readonly side: Side }) {
  const { setSide } = useWays();
  return (
    <Dialog title={sideTitle(side)} place="side" hidesTitle onClose={() => setSide(undefined)}>
      <SideContent side={side} />
    </Dialog>
  );
}

export function SideContent({ side }: { readonly side: Side }) {
  switch (side.kind) {
    case "members":
      return <MembersPanel />;
    case "sync":
      return <SyncPanel />;
    case "files":
      return (
        <Meanwhile>
          <FilesPanel channel={side.channel} />
        </Meanwhile>
      );
    case "history":
      return (
        <Meanwhile>
          <HistoryPanel key={side.note} note={side.note} startsAway={side.isAway} />
        </Meanwhile>
      );
    case "comments":
      return (
        <Meanwhile>
          <CommentsPanel key={side.note} note={side.note} />
        </Meanwhile>
      );
    case "mentions":
      return (
        <Meanwhile>
          <MentionsPanel key={side.note} note={side.note} />
        </Meanwhile>
      );
    case "thread":
      return <ThreadPanel key={side.message} channel={side.channel} message={side.message} />;
    case "message":
      return <MessageInfoPanel message={side.message} />;
  }
}
