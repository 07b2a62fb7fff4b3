// Forms that filter a list. The address holds what was chosen, so that it can be kept and shared.

const TYPING_MILLIS = 400;

/** Runs while somebody types. */
let typing = 0;

/**
 * Makes a form's fields show the address, and changes the address while their reader types.
 *
 * @param {HTMLFormElement} form its fields are named like the parts of the query
 * @param {Record<string, string>} query
 * @param {(chosen: Record<string, string>) => string} addressOf
 */
export function follow(form, query, addressOf) {
  const fields = [...form.elements];
  for (const field of fields.filter((each) => !typing && each !== document.activeElement)) {
    field.value = query[field.name] || '';
  }
  const find = (from) => {
    clearTimeout(typing);
    typing = 0;
    const wanted = addressOf(
      Object.fromEntries(fields.map(({ name, value }) => [name, value.trim()])),
    );
    // The reader may have followed a link since the last letter.
    if (location.hash === from && wanted !== from) {
      location.replace(wanted);
    }
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    find(location.hash);
  };
  form.oninput = () => {
    clearTimeout(typing);
    typing = setTimeout(find, TYPING_MILLIS, location.hash);
  };
  form.onchange = ({ target }) => target.matches('select') && find(location.hash);
}
