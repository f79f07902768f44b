/** The sidebar row that tells owners about pending join requests. */
import { UserPlus } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable } from "../../ui/observable.ts";

export function JoinRequestsRow() {
  const { setSide } = useAppNavigation();
  const askers = useObservable(useSpace().invites.askers);
  const [first] = askers;
  if (first === undefined) return null;
  return (
    <li className="row">
      <BareButton className="row-link" onPress={() => setSide({ kind: "members" })}>
        <UserPlus aria-hidden />
        <span className="row-label">
          {askers.length === 1
            ? rich("{name} asks to join", { name: <bdi>{first.name}</bdi> })
            : t("{count, plural, one {# person asks} other {# people ask}} to join", {
                count: askers.length,
              })}
        </span>
      </BareButton>
    </li>
  );
}
