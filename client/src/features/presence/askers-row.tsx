/** The sidebar row that tells owners about pending join requests. */
import { UserPlus } from "lucide-react";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { counted } from "../../model/text/list-words.ts";
import { useObservable } from "../../ui/observable.ts";

export function JoinRequestsRow() {
  const { setSide } = useAppNavigation();
  const askers = useObservable(useSpace().askers);
  const [first] = askers;
  if (first === undefined) return null;
  return (
    <li className="row">
      <BareButton className="row-link" onPress={() => setSide({ kind: "members" })}>
        <UserPlus aria-hidden />
        <span className="row-label">
          {askers.length === 1 ? (
            <>
              <bdi>{first.name}</bdi> asks to join
            </>
          ) : (
            `${counted(askers.length, "person", "people")} ask to join`
          )}
        </span>
      </BareButton>
    </li>
  );
}

/** @public Former names, for programs written against earlier releases. */
export { JoinRequestsRow as AskersRow };
