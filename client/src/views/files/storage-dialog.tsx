/** A dialog that shows how much local storage a space's files use, and removes local copies. */
import { useEffect, useMemo, useReducer, useState } from "react";
import { X } from "lucide-react";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { formatBytes } from "../../language/formatting.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { plainName } from "../../model/files/file-label.ts";
import { describeStall } from "../../model/files/transfer-text.ts";
import { type SpaceFiles, type ListedFile, roomOf } from "../../runtime/files/api.ts";
import { isKeptOffline, readStorageSettings } from "../../runtime/files/storage-settings-api.ts";
import { placeOfFile } from "./file-place.ts";
import "./storage-dialog.css";

/** Only this many of the largest files are listed. */
const listedMax = 100;

interface LocalFile extends ListedFile {
  /** The file store of the space that holds the file. */
  readonly files: SpaceFiles;
  readonly place: string;
  /** The reason why it cannot be removed, if any. */
  readonly keptBecause: string | undefined;
}

/** Covers the space and its conversations, which are separate spaces. */
export function StorageDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const space = useSpace();
  const name = useObservable(space.name);
  const tags = useObservable(space.innerSpaces)
    .map((row) => row.space)
    .join(" ");
  const lists = useMemo(() => {
    const within = tags.split(" ").flatMap((tag) => app.space(tag as SpaceTag) ?? []);
    return Promise.all([space, ...within].map(listOf));
  }, [app, space, tags]);
  const [localFiles, setLocalFiles] = useState<readonly LocalFile[]>();
  const [refreshCount, refresh] = useReducer((count: number) => count + 1, 0);
  const [isBusy, setBusy] = useState(false);
  useEffect(() => {
    const reading = lists.then((all) => Promise.all(all.map(({ read }) => read())));
    const bySize = (a: LocalFile, b: LocalFile) => b.file.object.size - a.file.object.size;
    const shown = reading.then((kept) => setLocalFiles(kept.flat().toSorted(bySize)));
    attempt(shown, t("The file list could not be loaded."));
  }, [lists, refreshCount]);
  useEffect(() => {
    const watching = lists.then(
      (all) => all.flatMap(({ sources }) => sources.map((source) => source.subscribe(refresh))),
      // The effect above already reports this error.
      () => [],
    );
    return () => void watching.then((undo) => undo.forEach((stop) => stop()));
  }, [lists]);

  const free = async (listed: readonly LocalFile[]) => {
    // Ignore the press instead of disabling the button, which would lose the focus.
    if (isBusy) return;
    setBusy(true);
    try {
      if (isKeptOffline(await readStorageSettings(app.device.kv), space.core))
        return showNotice(t("Nothing was removed, because this space is kept offline."));
      const freed = await Promise.all(
        [...new Set(listed.map(({ files }) => files))].map((files) =>
          files.free(listed.flatMap((each) => (each.files === files ? each.file.object : []))),
        ),
      );
      showNotice(freedText(listed, freed));
      refresh();
    } catch {
      showNotice(t("The files could not be removed."));
    } finally {
      setBusy(false);
    }
  };

  const removable = localFiles?.filter(({ keptBecause }) => keptBecause === undefined) ?? [];
  return (
    <Dialog title={t("Files on this device")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        <p>
          {localFiles === undefined || removable.length === 0
            ? t("Files you send or view are stored on this device.") +
              (localFiles?.length === 0 ? ` ${t("There are none at the moment.")}` : "")
            : t(
                "{count, plural, one {# file} other {# files}} in {space}, using {size}. You can remove files that are on the relay; they download again when you open them. “Storage on the relay” in the sync panel says how long it keeps them.",
                { count: localFiles.length, space: name, size: formatBytes(roomOf(localFiles)) },
              )}
        </p>
        {removable.length > 0 && (
          <p className="field-hint">
            {t("If the relay loses its data, only copies on members’ devices can restore it.")}
          </p>
        )}
        <ul className="kept" aria-label={t("Files on this device")}>
          {localFiles?.slice(0, listedMax).map((listed) => (
            <li key={nameOfObject(listed.file.object)}>
              <bdi className="row-label">{plainName(listed.file.name)}</bdi>
              <span className="row-detail">
                {formatBytes(listed.file.object.size)}, <bdi>{listed.place}</bdi>
              </span>
              {listed.keptBecause === undefined ? (
                <IconButton
                  label={t("Remove {file} from this device", { file: plainName(listed.file.name) })}
                  onPress={() => void free([listed])}
                >
                  <X aria-hidden />
                </IconButton>
              ) : (
                <span className="kept-reason text-aside">{listed.keptBecause}</span>
              )}
            </li>
          ))}
        </ul>
        {removable.length > 0 && (
          <div className="dialog-actions">
            <Button isBusy={isBusy} onPress={() => void free(removable)}>
              {t("Remove all local copies")}
            </Button>
          </div>
        )}
      </div>
    </Dialog>
  );
}

async function listOf(space: Space) {
  const files = await space.files();
  const read = async (): Promise<readonly LocalFile[]> =>
    (await files.here()).map((listed) => ({
      ...listed,
      files,
      place: placeOfFile(space, listed),
      keptBecause: reasonToKeep(space, listed),
    }));
  return { read, sources: [files.changes, space.core.outgoing, space.isRemoved] };
}

function reasonToKeep({ core, isRemoved }: Space, { file }: ListedFile): string | undefined {
  if (isRemoved.get()) return describeStall("no access", "in");
  return core.outgoing.get().has(nameOfObject(file.object)) ? t("Not uploaded yet") : undefined;
}

/** @param freed the names of each space's removed files, or undefined if no relay replied. */
function freedText(
  asked: readonly LocalFile[],
  freed: readonly (readonly string[] | undefined)[],
): string {
  if (freed.every((names) => names === undefined)) {
    return t("Nothing was removed. Connect to the relay so that Skein can check it has copies.");
  }
  const names = new Set(freed.flatMap((each) => each ?? []));
  const gone = asked.filter(({ file }) => names.has(nameOfObject(file.object)));
  const left = asked.length - gone.length;
  const stay = t(
    "{count, plural, =1 {Kept # file: no one else is known to have it.} other {Kept # files: no one else is known to have them.}}",
    { count: left },
  );
  if (gone.length === 0) return stay;
  return t("Freed {size}.", { size: formatBytes(roomOf(gone)) }) + (left > 0 ? ` ${stay}` : "");
}
