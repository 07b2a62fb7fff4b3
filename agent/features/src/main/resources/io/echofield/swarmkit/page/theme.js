// Sets the colours that the reader chose before anything is painted.
(() => {
  const choices = ['system', 'light', 'dark'];
  const root = document.documentElement;
  let chosen = 'system';
  try {
    chosen = localStorage.getItem('echofield.theme') || chosen;
  } catch {
    // Without storage the choice lasts as long as the page.
  }

  /** @param {string} name one of the choices */
  function apply(name) {
    chosen = choices.includes(name) ? name : 'system';
    if (chosen === 'system') {
      delete root.dataset.theme;
    } else {
      root.dataset.theme = chosen;
    }
    dispatchEvent(new Event('themechange'));
  }

  apply(chosen);
  addEventListener('DOMContentLoaded', () => {
    const button = document.getElementById('theme');
    const label = () => (button.textContent = 'Colours: ' + chosen);
    label();
    button.addEventListener('click', () => {
      apply(choices[(choices.indexOf(chosen) + 1) % choices.length]);
      label();
      try {
        localStorage.setItem('echofield.theme', chosen);
      } catch {
        // as above
      }
    });
  });
})();
