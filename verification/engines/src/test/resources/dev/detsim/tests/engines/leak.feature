Feature: Leaks
  Scenario: leaks
    Given a leak

  Scenario: leaks again
    Given a leak
