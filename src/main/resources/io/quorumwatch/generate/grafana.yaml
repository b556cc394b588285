# The styles of panels.yaml, in Grafana's own format. `defaults` is a panel's fieldConfig.defaults.
lines:
  type: timeseries
  defaults:
    # Interpolation would draw an outage as a gradual change.
    custom: &from-zero {spanNulls: false, lineInterpolation: stepAfter, axisSoftMin: 0}
  options: &chart
    legend: {displayMode: list, placement: bottom, showLegend: true}
    tooltip: {mode: multi, sort: desc}

counts:
  type: timeseries
  defaults: {unit: locale, decimals: 0, custom: *from-zero}
  options: *chart

# Indexes and block numbers, whose axis does not start at zero.
positions:
  type: timeseries
  defaults:
    unit: none
    decimals: 0
    custom: {spanNulls: false, lineInterpolation: stepAfter}
  options: *chart

# A bar for each series, coloured by the panel's `states`.
states:
  type: state-timeline
  defaults:
    custom: {fillOpacity: 80, lineWidth: 0, spanNulls: false}
    color: {mode: fixed, fixedColor: transparent}
  options:
    mergeValues: true
    showValue: never
    legend: {showLegend: true}

# A row for each series, coloured by its value: red is low. Zero has a colour, and only a gap has none.
heatmap:
  type: heatmap
  defaults: {}
  options:
    calculate: false
    rowsFrame: {layout: unknown}
    color: {mode: scheme, scheme: RdYlGn, steps: 64, min: 0}
    filterValues: {le: -1}
    cellGap: 1
    yAxis: {axisPlacement: left}
    legend: {show: true}
    tooltip: {mode: single}

table:
  type: table
  defaults: {}
  options: {showHeader: true}
  transformations:
    # Hides the columns that Prometheus adds.
    - id: organize
      options:
        excludeByName: {Time: true, Value: true, __name__: true, job: true}

# A table that also shows the value.
values:
  type: table
  defaults: {decimals: 3}
  options: {showHeader: true}
  transformations:
    - id: organize
      options:
        excludeByName: {Time: true, __name__: true, job: true}

# A row for each cluster and a column for each member, coloured by the panel's `states`.
grid:
  type: table
  defaults:
    custom: {cellOptions: {type: color-text}}
    color: {mode: fixed, fixedColor: text}
  options: {showHeader: true}
  transformations:
    - id: groupingToMatrix
      options: {rowField: watched, columnField: member, valueField: Value, emptyValue: "null"}
