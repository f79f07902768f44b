/** The list of the next message's attachments, shown above the composer. */
import type { ReactNode } from "react";
import { FileText, X } from "lucide-react";
import { t } from "../../language/t.ts";
import { IconButton } from "../../ui/button.tsx";
import { formatBytes } from "../../language/formatting.ts";
import { useObservable } from "../../ui/observable.ts";
import type { ChosenFile, ChosenFiles } from "./chosen-files.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import { isVoice } from "../../model/files/voice-name.ts";
import { describeWarnings } from "../../model/files/warning-text.ts";
import { largeBytes } from "./sizes.ts";
import { useSpace } from "../common/app-context.ts";
import { useSpaceFiles } from "./use-space-files.ts";
import { VoicePlayer, type VoicePlayerProps } from "./voice-player.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import "./chosen-list.css";

const Switch = later(async () => (await import("../../ui/field.tsx")).Switch);

export interface ChosenListProps {
  readonly chosen: ChosenFiles;
  /** Whether the composer is editing another message, to which these files do not belong. */
  readonly isEditing: boolean;
  /** Called after a file is removed, so that the caller can move the focus from its button. */
  readonly onRemoved: () => void;
}

export function ChosenList({ chosen, isEditing, onRemoved }: ChosenListProps) {
  const all = useObservable(chosen.all);
  const problem = useObservable(chosen.problem);
  return (
    <>
      {problem !== undefined && (
        <p className="composer-problem" role="alert">
          {problem}
        </p>
      )}
      {all.length > 0 && isEditing && (
        <output className="composer-about">
          {t(
            "{count, plural, one {# file is} other {# files are}} kept for your next message. Editing changes only the text.",
            { count: all.length },
          )}
        </output>
      )}
      {all.length > 0 && !isEditing && <Preparation chosen={chosen} all={all} />}
      {all.length > 0 && !isEditing && (
        <ul className="chosen" aria-label={t("Files to send")}>
          {all.map((file) => (
            <li key={file.id} className="chosen-file" aria-busy={file.state.kind === "keeping"}>
              <Summary file={file} />
              <IconButton
                label={t("Do not send {file}", { file: fileLabel(file.name) })}
                onPress={() => {
                  chosen.remove(file.id);
                  onRemoved();
                }}
              >
                <X aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function Summary({ file }: { readonly file: ChosenFile }): ReactNode {
  const ready = file.state.kind === "ready" ? file.state.file : undefined;
  if (ready?.preview && isVoice(file.name))
    return <RecordingPlayer object={ready.object} preview={ready.preview} />;
  return (
    <>
      {file.picture === undefined ? (
        <FileText aria-hidden />
      ) : (
        <img src={file.picture} alt="" loading="lazy" />
      )}
      <p className="chosen-about">
        <bdi className="truncated">{fileLabel(file.name)}</bdi>
        <span className="text-caption">{statusText(file)}</span>
      </p>
    </>
  );
}

function RecordingPlayer(props: Pick<VoicePlayerProps, "object" | "preview">): ReactNode {
  const files = useSpaceFiles(useSpace());
  return (
    <>
      <span className="visually-hidden">{t("Voice message")}</span>
      <VoicePlayer {...props} files={files} playLabel={t("Listen before sending")} isStop />
    </>
  );
}

interface PreparationProps {
  readonly chosen: ChosenFiles;
  readonly all: readonly ChosenFile[];
}

/** What could not be processed, the choice of photo size, and the progress of several files. */
function Preparation({ chosen, all }: PreparationProps): ReactNode {
  const sendsOriginals = useObservable(chosen.sendsOriginals);
  const done = all.filter(({ state }) => state.kind === "ready").length;
  return (
    <>
      {describeWarnings(all).map((text) => (
        <p key={text} className="chosen-warning" role="alert">
          {text}
        </p>
      ))}
      <div className="chosen-options">
        {all.some(({ original }) => original) && (
          <Meanwhile>
            <Switch isOn={sendsOriginals} onChange={(isOn) => chosen.setSendsOriginals(isOn)}>
              {t("Send originals")}
            </Switch>
          </Meanwhile>
        )}
        {all.length > 1 && done < all.length && (
          <label className="text-caption">
            {t("Prepared {done} of {count}", { done, count: all.length })}
            <progress value={done} max={all.length} />
          </label>
        )}
      </div>
    </>
  );
}

function statusText({ size, state }: ChosenFile): string {
  const sizeText = formatBytes(size);
  if (state.kind === "keeping" && state.bytes > 0) {
    return t("{size}, preparing: {percent} %", {
      size: sizeText,
      percent: Math.floor((100 * state.bytes) / size),
    });
  }
  return size > largeBytes
    ? t("{size}: large files are slow to send and download", { size: sizeText })
    : sizeText;
}
