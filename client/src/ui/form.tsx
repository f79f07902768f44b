/** Forms that are handled in the page, and their errors. */
import type { ReactNode } from "react";

export interface FormProps {
  readonly className?: string;
  readonly onSubmit: () => void;
  readonly children: ReactNode;
}

export function Form({ onSubmit, ...props }: FormProps): ReactNode {
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    onSubmit();
  };
  return <form {...props} onSubmit={submit} />;
}

/** An error that screen readers announce. Draws nothing without children. */
export function FormError(props: { readonly children: ReactNode }): ReactNode {
  return props.children !== undefined && <p className="field-problem" role="alert" {...props} />;
}
