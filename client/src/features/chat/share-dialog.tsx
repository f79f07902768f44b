/** Adds what another app has shared to the draft of a chosen channel. Nothing is sent until the user sends it. */
import { useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { App } from "../../runtime/api/app.ts";
import type { Space } from "../../runtime/api/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { tell } from "../../ui/notices.tsx";
import { useNow } from "../../ui/observable.ts";
import { useWays } from "../common/app-context.ts";
import { choose } from "./choosing.ts";
import "./share-dialog.css";

interface Content {
  readonly text: string;
  readonly files: readonly File[];
}

interface Destination {
  readonly space: Space;
  readonly value: DocumentId;
  readonly label: string;
}

export function ShareDialog({ shared }: { readonly shared: Promise<Response> }) {
  const [content, setContent] = useState<Content>();
  useEffect(() => {
    shared
      .then(contentOf)
      .then(setContent, () => tell("The shared content could not be read. Share it again."));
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
  const { app, go } = useWays();
  // The app has just started, and its spaces may still be opening.
  useNow(500);
  const destinations = destinationsIn(app);
  const [chosen, setChosen] = useState<DocumentId>();
  const [isBusy, setBusy] = useState(false);
  const destination = destinations.find(({ value }) => value === chosen) ?? destinations[0];
  const add = async ({ space, value: id }: Destination) => {
    setBusy(true);
    await choose(app, space, id, files);
    const channel = await space.openChannel(id);
    channel.changeDraft({ text: [channel.draft.get().text, text].filter(Boolean).join("\n") });
    channel.close();
    onClose();
    go({ kind: "channel", space: space.tag, channel: id });
  };
  return (
    <Dialog title="Share to Skein" onClose={onClose}>
      <div className="dialog-content">
        <p className="panel-quiet shared-content" dir="auto">
          {[text.slice(0, 300), ...files.map(({ name }) => name)].join("\n").trim()}
        </p>
        {destination === undefined ? (
          <p className="field-problem">There is no channel that you can write to.</p>
        ) : (
          <Choice
            label="Channel or conversation"
            value={destination.value}
            options={destinations}
            onChange={setChosen}
          />
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            Cancel
          </Button>
          {destination !== undefined && (
            <Button
              look="primary"
              isBusy={isBusy}
              onPress={() =>
                attempt(
                  add(destination).finally(() => setBusy(false)),
                  "It could not be added to the draft.",
                )
              }
            >
              Add to draft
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

function destinationsIn(app: App): Destination[] {
  const spaces = app.spaces.get();
  return spaces.flatMap(({ tag, name }) => {
    const outer = app.space(tag);
    if (outer === undefined) return [];
    const inner = outer.conversations.get().flatMap((row) => app.space(row.space) ?? []);
    const suffix = spaces.length > 1 ? ` (${name})` : "";
    return [outer, ...inner]
      .filter((space) => space.myRole.get() !== "reader" && !space.isRemoved.get())
      .flatMap((space) =>
        space.channels
          .get()
          .filter(({ archived }) => !archived)
          .map((channel) => ({
            space,
            value: channel.id,
            label: `${space === outer ? "#" : ""}${channel.name}${suffix}`,
          })),
      );
  });
}
