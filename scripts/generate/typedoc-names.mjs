// A TypeDoc plug-in that keeps docs/reference/api.md short.
import { Converter, PageEvent } from "typedoc";
import "./sdk-types.js";

/** @param {import("typedoc").Application} application */
export function load({ converter, renderer }) {
  // `WithLiterals<Args>` becomes a link to Args. TypeDoc would write all of it out.
  converter.on(Converter.EVENT_CREATE_SIGNATURE, (context, signature, declaration) => {
    for (const [index, { type }] of (declaration?.parameters ?? []).entries()) {
      if (type?.typeName?.text !== "WithLiterals") continue;
      signature.parameters[index].type = converter.convertType(context, type.typeArguments[0]);
    }
  });
  // The tables have the inherited members, so nobody needs their origin.
  converter.on(Converter.EVENT_END, ({ project }) => {
    for (const reflection of Object.values(project.reflections)) {
      delete reflection.typeHierarchy;
      delete reflection.overwrites;
    }
  });
  // A table's cell has no room for a heading, so a default becomes the comment's last sentence.
  converter.on(Converter.EVENT_END, ({ project }) => {
    for (const { comment } of Object.values(project.reflections)) {
      const tag = comment?.getTag("@default");
      if (tag === undefined) continue;
      comment.summary.push({ kind: "text", text: " Default: " }, ...tag.content, { kind: "text", text: "." });
      comment.removeTags("@default");
    }
  });
  // Only headings are linked. The anchors of properties would take their names, such as #mesh.
  renderer.on(PageEvent.END, (page) => {
    page.contents = page.contents.replaceAll(/<a id="[^"]*"><\/a> /g, "").replaceAll(/\]\((#\w+)-\d+\)/g, "]($1)");
  });
}
