<suite name="all" time-out="60000">
  <listeners><listener class-name="shop.Checkout$Counter"/></listeners>
  <parameter name="currency" value="EUR"/>
  <test name="all">
    <groups><run><exclude name="slow"/></run></groups>
    <classes>
      <class name="shop.Checkout"><methods><exclude name="manual"/></methods></class>
    </classes>
  </test>
</suite>
