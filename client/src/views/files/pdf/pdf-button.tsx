/** The part of a PDF's card that opens the reader. */
import { type ReactNode, useEffect } from "react";
import { BookOpen } from "lucide-react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { plainName } from "../../../model/files/file-label.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { useAppNavigation, useSpace } from "../../common/app-context.ts";
import { loadReaderPage } from "./reader-page.ts";

export const hasPdfName = (name: string): boolean => /\.pdf$/iu.test(plainName(name));

interface PdfButtonProps {
  readonly file: AttachedFile;
  /** Whether the file is on this device. */
  readonly isHere: boolean;
  readonly isStop: boolean;
  readonly children: ReactNode;
}

export function PdfButton({ file, isHere, isStop, children }: PdfButtonProps): ReactNode {
  const { show } = useAppNavigation();
  const { tag: space } = useSpace();
  // A PDF on this device must open offline. If this fails, opening it tries again and reports that.
  useEffect(() => {
    if (isHere) loadReaderPage().catch(() => {});
  }, [isHere]);
  return (
    <BareButton
      className="file-open"
      excludeFromTabOrder={!isStop}
      onPress={() => show({ kind: "pdf", space, file })}
    >
      <BookOpen aria-hidden />
      {children}
    </BareButton>
  );
}
