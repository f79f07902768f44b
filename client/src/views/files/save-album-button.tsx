/** The button under an album that saves all its pictures. */
import { type ReactNode, useState } from "react";
import { Download } from "lucide-react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { t } from "../../language/t.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";

interface SaveAlbumButtonProps {
  readonly files: SpaceFiles;
  readonly album: readonly AttachedFile[];
  readonly isStop: boolean;
}

export function SaveAlbumButton({ files, album, isStop }: SaveAlbumButtonProps): ReactNode {
  const [isSaving, setSaving] = useState(false);
  const save = (): void => {
    if (isSaving) return;
    setSaving(true);
    const saving = import("./save-album.ts").then(({ saveAlbum }) => saveAlbum(files, album));
    attempt(
      saving.finally(() => setSaving(false)),
      t("The file could not be read."),
    );
  };
  return (
    <BareButton className="text-caption album-save" excludeFromTabOrder={!isStop} onPress={save}>
      <Download aria-hidden />
      {isSaving ? t("Downloading the album…") : t("Save album")}
    </BareButton>
  );
}
