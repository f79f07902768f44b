/** The dialog that adds, edits or removes a link in a note. */
import { useState } from "react";
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { isLinkAddress } from "../../../model/note/links.ts";
import { Form } from "../../../ui/form.tsx";
import { useFormDraft } from "../../../ui/form-draft.ts";
import { isMentionAddress } from "../../../model/note/mention-address.ts";

export function LinkDialog({
  editor,
  onClose,
}: {
  readonly editor: Editor;
  readonly onClose: () => void;
}) {
  const current = editor.getAttributes("link")["href"] as unknown;
  const before = isMentionAddress(current) ? undefined : current;
  const initial = typeof before === "string" ? before : "";
  const draft = useFormDraft(`link/${initial}`, { address: initial });
  const { address } = draft.values;
  const [problem, setProblem] = useState<string>();
  const apply = () => {
    const typed = address.trim();
    const href = /^[a-z][a-z\d+.-]*:/iu.test(typed) ? typed : `https://${typed}`;
    if (typed === "" || !isLinkAddress(href)) {
      setProblem(t("Enter a web address, or an email address starting with mailto:."));
      return;
    }
    const chain = editor.chain().focus().extendMarkRange("link");
    if (editor.state.selection.empty && !editor.isActive("link")) {
      chain.insertContent({
        type: "text",
        text: typed,
        marks: [{ type: "link", attrs: { href } }],
      });
    } else {
      chain.setLink({ href });
    }
    chain.run();
    draft.discard();
    onClose();
  };
  return (
    <Dialog title={t("Link")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={apply}>
        <TextField
          label={t("Address")}
          value={address}
          onChange={(next) => {
            draft.change({ address: next });
            setProblem(undefined);
          }}
          // Untranslated: an address.
          placeholder="https://…"
          problem={problem}
          startsFocused
        />
        <div className="dialog-actions">
          {typeof before === "string" && (
            <Button
              look="danger"
              onPress={() => {
                editor.chain().focus().extendMarkRange("link").unsetLink().run();
                draft.discard();
                onClose();
              }}
            >
              {t("Remove link")}
            </Button>
          )}
          <Button submits look="primary">
            {t("Save link")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
