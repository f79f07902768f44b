import { formatList } from "../../language/format.ts";
import { t } from "../../language/t.ts";

/** Interface text for the steps that a user with stolen keys must take in each space. */
export interface ResetStep {
  readonly space: string;
  /** The names of the owners who can permanently remove the user. */
  readonly removers: readonly string[];
  readonly isAlone: boolean;
  /** The members are unknown, so `removers` and `isAlone` mean nothing yet. */
  readonly isLoading?: boolean;
}

const namedMax = 3;

export function resetStepText({ removers, isAlone, isLoading }: ResetStep): string {
  if (isLoading)
    return t("Its members have not loaded yet. Check again before erasing this device.");
  if (removers.length > 0) {
    return t(
      "Ask {names}, in person or by phone, to remove you and anyone who has since joined with your links, and to send you a new link.",
      { names: formatList(removers.slice(0, namedMax), "disjunction") },
    );
  }
  return isAlone
    ? t(
        "There is no other member who can remove you. Export it now. With your new identity, create a space and import the notes; messages stay in the export.",
      )
    : t(
        "No one here can remove you permanently. Export it now. With your new identity, create a space and import the notes; messages stay in the export. Invite the others to the new space, and tell them in person or by phone to stop using this one.",
      );
}

export const directConversationsText = t(
  "Also tell everyone you have a direct conversation with: your old keys can still read those.",
);

/** All steps as text to copy elsewhere, because this device is about to be erased. */
export const resetStepsText = (steps: readonly ResetStep[]): string =>
  [...steps.map((step) => `${step.space}: ${resetStepText(step)}`), directConversationsText].join(
    "\n\n",
  );
