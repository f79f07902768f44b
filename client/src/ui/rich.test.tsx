import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { rich } from "./rich.tsx";

it("interface text renders its markup and plurals, but shows markup in a user's name as plain text", () => {
  const node = rich("<b>{name} has {count, plural, other {<i>#</i> notes}}</b> < {mark}", {
    name: "</b><mark/>",
    count: 1_200,
    b: <strong />,
    i: <em />,
    mark: <hr />,
  });
  expect(renderToStaticMarkup(node)).toBe(
    "<strong>&lt;/b&gt;&lt;mark/&gt; has <em>1,200</em> notes</strong> &lt; <hr/>",
  );
});
