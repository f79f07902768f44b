/** A voice message's waveform. It is flat until its preview has downloaded. */
import { type ReactNode, useEffect, useState } from "react";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { waveformBars, waveformPeak } from "../../model/files/voice.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { useDownload } from "./use-download.ts";

export function Waveform({ files, object }: { files: SpaceFiles; object: ObjectRef }): ReactNode {
  const isHere = useDownload(files, object, true).kind === "here";
  const [bars, setBars] = useState(new Uint8Array(waveformBars));
  useEffect(() => {
    if (!isHere || object.size !== waveformBars) return;
    files
      .open(object, "", true)
      .then(async (blob) => blob && setBars(new Uint8Array(await blob.arrayBuffer())))
      // The message plays without a waveform.
      .catch(() => undefined);
  }, [files, object, isHere]);
  const lines = Array.from(bars, (bar, at) => `M${at * 6} ${(waveformPeak - bar) / 2}v${bar}`);
  const viewBox = `-3 -2 ${waveformBars * 6} ${waveformPeak + 4}`;
  return (
    <svg className="waveform" viewBox={viewBox} preserveAspectRatio="none" aria-hidden>
      <path d={lines.join("")} />
    </svg>
  );
}
