/** Plays an attachment inline once all of it is on this device. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { t } from "../../language/t.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import { hasVideoName, mediaHeadBytes, mediaType } from "../../model/files/media-kind.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { useDownload } from "./use-download.ts";
import { playAlone } from "./playback.ts";

interface Media {
  readonly src: string;
  readonly tag: "audio" | "video";
}

const tags: readonly Media["tag"][] = ["audio", "video"];

interface MediaPlayerProps {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
}

export function MediaPlayer({ files, file }: MediaPlayerProps): ReactNode {
  // A reaction or an edit makes a new object for the same file, which must not restart playback.
  const [{ name, object }] = useState(file);
  const { kind } = useDownload(files, object);
  const [media, setMedia] = useState<Media | "unsupported">();
  useEffect(() => {
    if (kind !== "here") return;
    const loading = files
      .open(object, "")
      .then(probe)
      .catch(() => "unsupported" as const);
    void loading.then(setMedia);
    return () =>
      void loading.then((loaded) => loaded !== "unsupported" && URL.revokeObjectURL(loaded.src));
  }, [files, object, kind]);
  const player = useRef<HTMLVideoElement>(null);
  // `autoplay` would wait for `canplaythrough`, which WebKitGTK never fires for some recordings.
  useEffect(() => {
    // If playback is denied, the element's Play button remains. A decoding failure fires `error`.
    if (media !== undefined) player.current?.play().catch(() => undefined);
  }, [media]);

  if (media === "unsupported") {
    return (
      <output className="text-caption file-player">
        {t("This browser cannot play this file. Save it to open it in another app.")}
      </output>
    );
  }
  return (
    <>
      {(media === undefined ? tags : [media.tag]).map((Tag) => (
        <Tag
          key={Tag}
          ref={media === undefined ? permitPlayback : player}
          hidden={media === undefined}
          className={media && "file-player"}
          aria-label={fileLabel(name)}
          src={media?.src}
          controls
          playsInline
          onPlay={({ currentTarget }) => playAlone(currentTarget)}
          onError={() => setMedia("unsupported")}
        />
      ))}
      {media?.tag === "audio" && hasVideoName(name) && (
        <output className="text-caption file-player">
          {t("Playing sound only. If this is a video, save it to watch it.")}
        </output>
      )}
    </>
  );
}

/**
 * WebKit permits sound per element, once it is loaded or played during a user gesture. A download can
 * outlast the gesture, so both kinds of element are mounted and loaded as soon as Play is pressed.
 */
function permitPlayback(element: HTMLMediaElement | null): void {
  element?.load();
}

/**
 * Decides between audio and video by loading the metadata. Only the decoder knows whether a
 * container has a video track in a supported codec.
 */
async function probe(blob: Blob | undefined): Promise<Media | "unsupported"> {
  const type = blob && mediaType(new Uint8Array(await blob.slice(0, mediaHeadBytes).arrayBuffer()));
  if (blob === undefined || type === undefined) return "unsupported";
  const src = URL.createObjectURL(blob.slice(0, blob.size, type));
  const video = Object.assign(document.createElement("video"), { preload: "metadata", src });
  await new Promise((settle) => {
    for (const event of ["loadedmetadata", "error"]) video.addEventListener(event, settle);
  });
  const { error, videoWidth } = video;
  video.removeAttribute("src");
  video.load();
  if (error === null) return { src, tag: videoWidth > 0 ? "video" : "audio" };
  URL.revokeObjectURL(src);
  return "unsupported";
}
