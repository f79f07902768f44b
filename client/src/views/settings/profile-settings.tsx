/** The name and photo that other members see. */
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { useProfiles } from "../common/use-profiles.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { useObservable } from "../../ui/observable.ts";
import { NameForm } from "./name-form.tsx";
import { PictureField } from "./picture-field.tsx";

export function ProfileSettings() {
  const app = useApp();
  const me = useObservable(app.me);
  const profiles = useProfiles(app);
  if (me === undefined) return null;
  return (
    <>
      <PictureField id={me.member} noun="photo" onSave={(jpeg) => profiles.setPhoto(jpeg)}>
        <Avatar id={me.member} name={me.name} size={56} />
      </PictureField>
      <NameForm
        label={t("Display name")}
        hint={t("Members of your spaces see your name and photo.")}
        autoComplete="nickname"
        current={me.name}
        onSave={(name) => app.rename(name)}
      />
    </>
  );
}
