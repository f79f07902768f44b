/** Adds what another app has shared to the draft of a chosen channel. Nothing is sent until the user sends it. */
import { useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { choose } from "./choosing.ts";
import { type Destination, destinationsIn } from "./destinations.ts";
import "./share-dialog.css";

interface Content {
  readonly text: string;
  readonly files: readonly File[];
}

export function ShareDialog({ shared }: { readonly shared: Promise<Response> }) {
  const [content, setContent] = useState<Content>();
  useEffect(() => {
    shared
      .then(contentOf)
      .then(setContent, () =>
        showNotice(t("The shared content could not be read. Share it again.")),
      );
  }, [shared]);
  return content && <Chooser content={content} onClose={() => setContent(undefined)} />;
}

function Chooser({
  content: { text, files },
  onClose,
}: {
  readonly content: Content;
  readonly onClose: () => void;
}) {
  const { app, go } = useAppNavigation();
  // Re-render periodically, because the app has just started and its spaces may still be opening.
  useNow(500);
  const destinations = destinationsIn(app);
  const [chosen, setChosen] = useState<DocumentId>();
  const [isBusy, setBusy] = useState(false);
  const destination = destinations.find(({ value }) => value === chosen) ?? destinations[0];
  const add = async ({ space: tag, value: id }: Destination) => {
    const space = app.space(tag);
    if (space === undefined || space.isRemoved.get())
      return showNotice(t("You can no longer write there."));
    setBusy(true);
    choose(app, space, id, files);
    const channel = await space.chat.open(id);
    channel.changeDraft({ text: [channel.draft.get().text, text].filter(Boolean).join("\n") });
    channel.close();
    onClose();
    go({ kind: "channel", space: space.tag, channel: id });
  };
  return (
    <Dialog title={t("Share to Skein")} onClose={onClose}>
      <div className="dialog-content">
        <p className="panel-quiet shared-content" dir="auto">
          {[text.slice(0, 300), ...files.map(({ name }) => name)].join("\n").trim()}
        </p>
        {destination === undefined ? (
          <p className="field-problem">{t("There is no channel that you can write to.")}</p>
        ) : (
          <Choice
            label={t("Channel or conversation")}
            value={destination.value}
            options={destinations}
            onChange={setChosen}
          />
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            {t("Cancel")}
          </Button>
          {destination !== undefined && (
            <Button
              look="primary"
              isBusy={isBusy}
              onPress={() =>
                attempt(
                  add(destination).finally(() => setBusy(false)),
                  t("It could not be added to the draft."),
                )
              }
            >
              {t("Add to draft")}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

async function contentOf(response: Response): Promise<Content> {
  const form = await response.formData();
  const fields = ["title", "text", "url"]
    .map((name) => form.get(name))
    .filter((value) => typeof value === "string");
  // Apps often repeat the title or the link in the text.
  const parts = [...new Set(fields)].filter(
    (part, _, all) => !all.some((other) => other !== part && other.includes(part)),
  );
  const files = form
    .getAll("files")
    .filter((value): value is File => value instanceof File && value.name !== "");
  return { text: parts.join("\n").replaceAll("\r\n", "\n"), files };
}
