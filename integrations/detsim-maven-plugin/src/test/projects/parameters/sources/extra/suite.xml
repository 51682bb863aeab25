<suite name="all">
  <suite-files><suite-file path="nested.xml"/></suite-files>
</suite>
