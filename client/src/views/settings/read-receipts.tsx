/** The read receipt setting, with one switch for each space. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";

export function ReadReceipts() {
  const spaces = useObservable(useApp().spaces);
  if (spaces.length === 0) return null;
  return (
    <fieldset className="field read-receipts">
      <legend className="field-label">{t("Read receipts")}</legend>
      {spaces.map(({ tag, name }) => (
        <InSpace key={tag} tag={tag} name={name} />
      ))}
      <p className="field-hint">
        {t(
          "If you turn these off in a space, others cannot see what you read and you cannot see what they read. Turning them back on shares how far you have read. Offline devices apply the change when they reconnect.",
        )}
      </p>
    </fieldset>
  );
}

function InSpace({ tag, name }: { readonly tag: SpaceTag; readonly name: string }) {
  const space = useApp().space(tag);
  return space === undefined ? null : <SpaceSwitch space={space} name={name} />;
}

function SpaceSwitch({ space, name }: { readonly space: Space; readonly name: string }) {
  const shares = useObservable(space.people.sharesReads);
  return (
    <Switch
      isOn={shares}
      onChange={(on) =>
        attempt(space.people.setSharesReads(on), t("The setting could not be saved."))
      }
    >
      <bdi>{name}</bdi>
    </Switch>
  );
}
