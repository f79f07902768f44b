/**
 * An error boundary that keeps the rest of the app running when a view throws. No input is lost,
 * because drafts and edits are stored outside the views on every keystroke.
 */
import { Component, type ReactNode } from "react";
import { t } from "../language/t.ts";
import { isMissingCode } from "../platform/missing-code.ts";
import { Button } from "./button.tsx";
import { copyText } from "./clipboard.ts";
import { retryParts } from "./later.tsx";
import "./failure.css";

interface FailureProps {
  /** Says which part could not be shown. */
  readonly title: string;
  /** Set for an overlay. The error is then shown as an overlay too, with a Close button. */
  readonly onClose?: () => void;
  readonly children: ReactNode;
}

interface FailureState {
  readonly error: Error | undefined;
}

export class Failure extends Component<FailureProps, FailureState> {
  override readonly state: FailureState = { error: undefined };

  static getDerivedStateFromError(error: unknown): FailureState {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  readonly #tryAgain = (): void => {
    retryParts();
    this.setState({ error: undefined });
  };

  override render(): ReactNode {
    const { error } = this.state;
    const { title, onClose, children } = this.props;
    if (error === undefined) return children;
    return (
      <div className={onClose ? "failure failure-over" : "failure"} role="alert">
        <h2 className="failure-title">{title}</h2>
        <p>
          {isMissingCode(error)
            ? t("Part of the app could not be loaded. You may be offline, or the app was updated.")
            : t("Something went wrong.")}{" "}
          {t("What you wrote is kept on this device.")}
        </p>
        <div className="button-row">
          <Button look="primary" onPress={this.#tryAgain}>
            {t("Try again")}
          </Button>
          {onClose ? (
            <Button onPress={onClose}>{t("Close")}</Button>
          ) : (
            <Button onPress={() => location.reload()}>{t("Reload")}</Button>
          )}
          <Button look="quiet" onPress={() => void copyText(detailsOf(error))}>
            {t("Copy details")}
          </Button>
        </div>
      </div>
    );
  }
}

function detailsOf(error: Error): string {
  return `${error.name}: ${error.message}\n${error.stack ?? ""}`;
}
