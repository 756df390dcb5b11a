package theme

import (
	"fmt"
	"io"

	"github.com/lucasb-eyer/go-colorful"
)

// WriteAccent writes a stylesheet with the colors that depend on an accent color, such as "#005eb8". In HSLuv
// (https://www.hsluv.org), lightness alone determines contrast, so the same limits keep WCAG's 4.5:1 for every hue.
func WriteAccent(w io.Writer, color string) error {
	const maxOnLight, minOnDark = 0.44, 0.72
	accent, err := colorful.Hex(color)
	if err != nil {
		return err
	}
	hue, saturation, lightness := accent.HSLuv()
	shades := func(saturation, light, dark float64) string {
		onLight := colorful.HSLuv(hue, saturation, light)
		onDark := colorful.HSLuv(hue, saturation, dark)
		return fmt.Sprintf("light-dark(%s, %s)", onLight.Hex(), onDark.Hex())
	}
	_, err = fmt.Fprintf(w, ":root {\n  --accent: %s;\n  --half: %s;\n  --tint: %s;\n}\n",
		shades(saturation, min(lightness, maxOnLight), max(lightness, minOnDark)),
		shades(0.6*saturation, 0.65, 0.5),
		shades(0.4*saturation, 0.94, 0.18))
	return err
}
