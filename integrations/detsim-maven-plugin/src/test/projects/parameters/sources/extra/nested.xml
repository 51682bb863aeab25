<suite name="nested">
  <test name="all">
    <groups><run><exclude name="slow"/></run></groups>
    <packages><package name="checks"/></packages>
  </test>
</suite>
