import { LexicalCollaboration } from "@lexical/react/LexicalCollaborationContext";
import { CollaborationPlugin } from "@lexical/react/LexicalCollaborationPlugin";
import { LexicalComposer } from "@lexical/react/LexicalComposer";
import { ContentEditable } from "@lexical/react/LexicalContentEditable";
import { LexicalErrorBoundary } from "@lexical/react/LexicalErrorBoundary";
import { RichTextPlugin } from "@lexical/react/LexicalRichTextPlugin";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import * as Y from "yjs";

export function mountLexical(element, space, user, isCreator) {
  const providerFactory = (id, docs) => {
    docs.set(id, new Y.Doc());
    // Lexical connects once it observes the document.
    const provider = space.connect(id, docs.get(id), { connect: false });
    provider.on("error", reportError);
    return provider;
  };
  const config = { namespace: "minutes", editorState: null, onError: reportError };
  createRoot(element).render(
    <StrictMode>
      <LexicalCollaboration>
        <LexicalComposer initialConfig={config}>
          <RichTextPlugin
            contentEditable={<ContentEditable />}
            ErrorBoundary={LexicalErrorBoundary}
          />
          <CollaborationPlugin
            id="minutes"
            providerFactory={providerFactory}
            shouldBootstrap={isCreator}
            username={user.name}
            cursorColor={user.color}
            cursorsContainerRef={{ current: element }}
          />
        </LexicalComposer>
      </LexicalCollaboration>
    </StrictMode>,
  );
}
