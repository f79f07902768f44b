import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { ListedFile } from "../../runtime/files/api.ts";
import { useNarrow } from "../../ui/media.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { messageJumpRequest } from "../common/message-jump.ts";

/** Returns a function that jumps to a file's message, even if a note is open instead. */
export function useJumpToMessage(): (space: SpaceTag, listed: ListedFile) => void {
  const { go, setSide } = useAppNavigation();
  const isNarrow = useNarrow();
  return (space, { channel, message }) => {
    if (isNarrow) setSide(undefined);
    messageJumpRequest.set({ channel, message });
    go({ kind: "channel", space, channel });
  };
}
