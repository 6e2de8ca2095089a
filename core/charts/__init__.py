"""Server-rendered SVG charts for public pages: bars, line charts and column charts. Styles: ``css/charts.css``."""
