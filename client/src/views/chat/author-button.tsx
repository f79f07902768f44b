/** Makes an author's name or picture open their member card. */
import type { ReactNode } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { BareButton, type BareButtonProps } from "../../ui/bare-button.tsx";
import { useAppNavigation } from "../common/app-context.ts";

export function AuthorButton({
  member,
  ...others
}: BareButtonProps & { readonly member: MemberId | undefined }): ReactNode {
  const { show } = useAppNavigation();
  return (
    <BareButton
      aria-haspopup="dialog"
      isDisabled={member === undefined}
      onPress={() => member && show({ kind: "member", member })}
      {...others}
    />
  );
}
