/** Lets an owner change the name and picture of the space. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useProfiles } from "../common/use-profiles.ts";
import { NameForm } from "../settings/name-form.tsx";
import { PictureField } from "../settings/picture-field.tsx";
import { SpaceSign } from "./space-sign.tsx";

export function SpaceProfileDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { tag, name } = useSpace();
  const current = useObservable(name);
  const profiles = useProfiles(useApp());
  return (
    <Dialog title={t("Name and picture")} onClose={onClose}>
      <div className="dialog-content">
        <PictureField
          id={tag}
          noun="picture"
          onSave={(jpeg) => profiles.setSpacePicture(tag, jpeg)}
        >
          <SpaceSign tag={tag} name={current} />
        </PictureField>
        <NameForm
          label={t("Space name")}
          hint={t("Members see who renamed the space. Existing invites still show the old name.")}
          autoComplete="off"
          current={current}
          onSave={(next) => profiles.renameSpace(tag, next)}
        />
      </div>
    </Dialog>
  );
}
