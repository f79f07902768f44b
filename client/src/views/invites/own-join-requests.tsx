/** Shows the user's join requests on the join screens. The list is loaded only if there are any. */
import { useApp } from "../common/app-context.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useObservable } from "../../ui/observable.ts";

const JoinRequestList = later(
  async () => (await import("./join-request-list.tsx")).JoinRequestList,
);

export function OwnJoinRequests() {
  const asked = useObservable(useApp().asked);
  if (asked.length === 0) return null;
  return (
    <Meanwhile>
      <JoinRequestList />
    </Meanwhile>
  );
}
