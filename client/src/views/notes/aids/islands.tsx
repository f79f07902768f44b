/** Renders note links, files and views of lists with React, inside their editor nodes (model/note/islands.ts). */
import { useLayoutEffect } from "react";
import { createPortal } from "react-dom";
import type { Editor } from "@tiptap/core";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { NoteLink } from "../../chat/note-link.tsx";
import { Failure } from "../../../ui/failure.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { Meanwhile } from "../../../ui/later.tsx";
import { type Island, islandsOf } from "../../../model/note/islands.ts";
import { stringOf } from "../../../model/note/source-syntax.ts";
import { wantedAnchor } from "../source/anchors.ts";
import { NoteFile } from "./note-file.tsx";
import type { NoteFiles } from "../../../runtime/files/api.ts";
import { NoteListView } from "../note-list.tsx";
import "../../chat/message-words.css";

export interface IslandsProps {
  readonly editor: Editor;
  readonly note: DocumentId;
  readonly attached: NoteFiles;
  readonly readOnly: boolean;
}

export function Islands(props: IslandsProps) {
  return useObservable(islandsOf(props.editor)).map((island) =>
    createPortal(<Drawn island={island} {...props} />, island.dom, island.key),
  );
}

function Drawn({ island, ...props }: IslandsProps & { readonly island: Island }) {
  const { type, attrs } = useObservable(island.node);
  // Remove the placeholder text that was shown until now.
  useLayoutEffect(() => {
    for (const child of [...island.dom.childNodes]) if (child instanceof Text) child.remove();
  }, [island]);
  switch (type.name) {
    case "noteLink": {
      const target = { note: attrs["note"] as DocumentId, anchor: stringOf(attrs["anchor"]) };
      return (
        <NoteLink
          {...target}
          text={String(attrs["title"])}
          label={stringOf(attrs["label"])}
          onFollow={() => wantedAnchor.set(target)}
        />
      );
    }
    case "file":
      return (
        <Failure title={t("This file could not be shown")}>
          <Meanwhile>
            <NoteFile island={island} {...props} />
          </Meanwhile>
        </Failure>
      );
    case "codeBlock":
      return (
        <Failure title={t("This list could not be shown")}>
          <Meanwhile>
            <NoteListView
              note={props.note}
              block={Number(island.dom.dataset["block"])}
              readOnly={props.readOnly}
              onRemove={props.readOnly ? undefined : () => removeView(props.editor, island)}
            />
          </Meanwhile>
        </Failure>
      );
    default:
      return null;
  }
}

/** A view's island follows its code block. */
function removeView(editor: Editor, { getPos }: Island): void {
  const to = getPos();
  const block = to === undefined ? null : editor.state.doc.resolve(to).nodeBefore;
  if (to !== undefined && block !== null)
    editor
      .chain()
      .focus()
      .deleteRange({ from: to - block.nodeSize, to })
      .run();
}
